package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a real companion does after its JVM was killed. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
@Tag("slow")
class CompanionEndTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CONFIRMING = Duration.ofMillis(200);

  @TempDir Path folder;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void endProcesses() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void itEndsInTimeThoughItsReportHangs() throws Exception {
    Process jvm = start("hangs", System.getProperty("java.class.path"));
    ProcessHandle companion = companion(jvm, 1);

    jvm.destroyForcibly().waitFor();

    // The companion must end within 5 s after the timeout of its report. The other 10 s are for a
    // busy machine.
    await().atMost(CONFIRMING.plusSeconds(15)).until(() -> isGone(companion));
    assertThat(log()).contains("it ends, because its work has not finished in time");
  }

  @Test
  void itReportsTheDeathThoughItsJarsWereOverwritten() throws Exception {
    List<String> jars = JarOfJars.beside(folder);
    Process jvm = start("works", String.join(File.pathSeparator, jars));
    ProcessHandle companion = companion(jvm, 1);

    for (String jar : jars) {
      Files.writeString(Path.of(jar), "the next version");
    }
    jvm.destroyForcibly();

    await().atMost(TIMEOUT).until(() -> isGone(companion));
    assertThat(log()).contains("the death of i1 is reported");
  }

  @Test
  void itsSuccessorRunsThoughTheJarsAreGone() throws Exception {
    List<String> jars = JarOfJars.beside(folder);
    Process jvm = start("works", String.join(File.pathSeparator, jars));
    ProcessHandle first = companion(jvm, 1);

    for (String jar : jars) {
      Files.delete(Path.of(jar));
    }
    first.destroyForcibly();
    ProcessHandle second = companion(jvm, 2);
    jvm.destroyForcibly();

    await().atMost(TIMEOUT).until(() -> isGone(second));
    assertThat(log()).contains("the death of i1 is reported");
    assertThat(folder.resolve("tmp")).isEmptyDirectory();
  }

  @Test
  void aCrashBeforeTheStoreIsOpenedIsReported() throws Exception {
    Process jvm = start("works", System.getProperty("java.class.path"));
    ProcessHandle companion = companion(jvm, 1);

    jvm.destroyForcibly();

    await().atMost(TIMEOUT).until(() -> isGone(companion));
    assertThat(log()).contains("the death of i1 is reported");
  }

  @Test
  void aClientThatCannotBeLoadedEndsTheCompanionAndNoSuccessorCountsAsWorking() throws Exception {
    start("cannot be loaded", System.getProperty("java.class.path"));

    await().atMost(TIMEOUT).until(() -> count("lost") >= 3);
    assertThat(count("guarded")).isLessThanOrEqualTo(1);
  }

  private long count(String line) throws IOException {
    return Files.readAllLines(folder.resolve("out")).stream().filter(line::equals).count();
  }

  private Process start(String report, String classPath) throws IOException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("tmp")),
                "-cp",
                System.getProperty("java.class.path"),
                Jvm.class.getName(),
                report,
                classPath,
                folder.resolve("log").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    started.add(jvm.toHandle());
    return jvm;
  }

  /** Waits until the JVM has started {@code count} companions, and returns the latest companion. */
  private ProcessHandle companion(Process jvm, int count) {
    await().atMost(TIMEOUT).until(() -> count("guarded") == count);
    ProcessHandle companion = jvm.children().findFirst().orElseThrow();
    started.add(companion);
    return companion;
  }

  /**
   * Returns whether a process has ended. A zombie counts as ended, because an orphan stays a zombie
   * where process 1 does not reap it.
   */
  private static boolean isGone(ProcessHandle process) {
    try {
      return ProcessStat.read(Long.toString(process.pid())).isGone();
    } catch (IOException e) {
      return true;
    }
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  /** The main class of the JVM that the test kills. */
  static final class Jvm implements OuterWatchdog.Listener {
    public static void main(String[] args) throws IOException {
      CompanionProcess companion =
          new CompanionProcess(
              "shop",
              "node1",
              new CompanionLaunch(
                      List.of(args[1].split(File.pathSeparator)),
                      Reporter.class.getName(),
                      new TreeMap<>(Map.of("report", args[0], CompanionLaunch.LOG, args[2])))
                  .withLateReporter(),
              new CompanionProcess.Timeouts(TIMEOUT, TIMEOUT, CONFIRMING),
              new Jvm());
      companion.watch(new OuterWatchdog.Watched("i1", 0, false));
      companion.start();
      System.in.readAllBytes();
    }

    @Override
    public void guards() {
      System.out.println("guarded");
    }

    @Override
    public void lost() {
      System.out.println("lost");
    }

    @Override
    public void doesNotGuard() {}
  }

  /** The reporter and main class of the companion that the test's JVM starts. */
  record Reporter(@Nullable String report) implements DeathReporter {
    Reporter {
      if ("cannot be loaded".equals(report)) {
        throw new NoClassDefFoundError("Client");
      }
    }

    public static void main(String[] args) {
      CompanionProgram.run(settings -> new Reporter(settings.get("report")));
    }

    @Override
    public void open(Log log) {
      // A service loader, such as that of the agents, reads a file of a jar in this way.
      try {
        Objects.requireNonNull(Reporter.class.getResource("DeathReporter.class"))
            .openStream()
            .close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String confirm(String incarnation, long giveUpAtNanos) {
      if ("hangs".equals(report)) {
        new Semaphore(0).acquireUninterruptibly();
      }
      return new LoadedLate(incarnation).sentence();
    }

    @Override
    public void close() {}
  }

  /** A class that the companion first needs when the JVM is gone. */
  record LoadedLate(String incarnation) {
    String sentence() {
      return "the death of " + incarnation + " is reported";
    }
  }
}
