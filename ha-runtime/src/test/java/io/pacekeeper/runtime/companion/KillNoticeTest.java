package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real companion kills a real JVM that is past its lease. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class KillNoticeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void endProcesses() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void theStandardErrorOfTheJvmSaysWhy() throws Exception {
    Path errors = folder.resolve("errors");

    Process jvm = start(ProcessBuilder.Redirect.to(errors.toFile()), "quiet");

    awaitKilledAndReported(jvm);
    await()
        .untilAsserted(() ->
            assertThat(Files.readAllLines(errors, StandardCharsets.UTF_8))
                .containsSubsequence(
                    "its own last line",
                    "Pacekeeper's companion has killed this JVM, process %s: it was paused or hung, for example at a breakpoint or for lack of memory, until its lease was about to expire"
                        .formatted(jvm.pid())));
  }

  @Test
  void aStandardErrorThatIsBlockedDelaysNeitherTheKillNorTheReport() throws Exception {
    // Use a named pipe as the standard error, because Java drains the pipes that it creates itself
    // when the process ends.
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    try (var neverRead = new RandomAccessFile(pipe.toFile(), "rw")) {
      awaitKilledAndReported(start(ProcessBuilder.Redirect.appendTo(pipe.toFile()), "floods"));
    }
  }

  @Test
  void aReasonThatIsLargerThanTheHeapOfTheCompanionDoesNotPreventTheKill() throws Exception {
    Path errors = folder.resolve("errors");

    awaitKilledAndReported(start(ProcessBuilder.Redirect.to(errors.toFile()), "rambles"));

    await()
        .untilAsserted(
            () -> assertThat(errors).content().contains("failed to halt itself after this: xxx"));
  }

  private void awaitKilledAndReported(Process jvm) throws InterruptedException {
    assertThat(jvm.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(jvm.exitValue()).isEqualTo(137);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(folder.resolve("log")).content().contains(" is gone"));
  }

  private Process start(ProcessBuilder.Redirect errors, String manner) throws IOException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Jvm.class.getName(),
                manner,
                folder.resolve("log").toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors)
            .start();
    started.add(jvm);
    return jvm;
  }

  /** The main class of the JVM that its companion kills. */
  static final class Jvm implements OuterWatchdog.Listener {
    public static void main(String[] args) throws Exception {
      List<String> classPath =
          List.of(System.getProperty("java.class.path").split(File.pathSeparator));
      CompanionProcess companion =
          new CompanionProcess(
              "shop",
              "node1",
              new CompanionLaunch(
                  classPath,
                  SmallCompanion.class.getName(),
                  new TreeMap<>(Map.of(CompanionLaunch.LOG, args[1]))),
              new CompanionProcess.Timeouts(TIMEOUT, TIMEOUT, TIMEOUT),
              new Jvm());
      System.err.println("its own last line");
      if (args[0].equals("rambles")) {
        companion.kill(System.nanoTime(), "x".repeat(20 << 20));
      }
      companion.start();
      companion.watch(new OuterWatchdog.Watched("i1", System.nanoTime(), true));
      if (args[0].equals("floods")) {
        new FileOutputStream(FileDescriptor.err).write(new byte[2 << 20]);
      }
      new CountDownLatch(1).await();
    }

    @Override
    public void guards() {}

    @Override
    public void doesNotGuard() {}
  }
}
