package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** A real JVM that has work to do at its exit is halted without that work. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
class SlowHaltTest {
  private static final String ARCHIVE = "-XX:ArchiveClassesAtExit=archive";
  private static final String NO_NATIVE_ACCESS = ARCHIVE + " --illegal-native-access=deny";
  private static final List<String> CONTAINER =
      List.of("unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc");

  @TempDir static Path jars;
  private static String classPath = "";
  @TempDir Path folder;

  /** An archive takes classes only from jars. */
  @BeforeAll
  static void pack() throws Exception {
    List<String> entries = new ArrayList<>();
    for (Class<?> type : List.of(Application.class, Halter.class, Logger.class)) {
      Path source = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      String jar = source.toString();
      if (Files.isDirectory(source)) {
        jar = jars.resolve(entries.size() + ".jar").toString();
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(tool.run(System.out, System.err, "cf0", jar, "-C", source.toString(), "."))
            .isZero();
      }
      entries.add(jar);
    }
    classPath = String.join(File.pathSeparator, entries);
  }

  static Stream<String> options() {
    return Stream.of(
        ARCHIVE,
        "-XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=archive",
        "-XX:AOTMode=record -XX:AOTConfiguration=archive",
        "-XX:AOTCacheOutput=archive");
  }

  @ParameterizedTest
  @MethodSource("options")
  void aHaltWritesNoArchive(String options) throws Exception {
    assertHalted(run(List.of(), options, "halt"), 79);
  }

  @ParameterizedTest
  @MethodSource("options")
  void aTrainingRunWritesItsArchive(String options) throws Exception {
    assertThat(run(List.of(), options, "exit").status()).isZero();
    assertThat(folder.resolve("archive")).isNotEmptyFile();
  }

  @Test
  void theHeapMayBeFull() throws Exception {
    assertHalted(run(List.of(), ARCHIVE, "full"), 79);
  }

  @ParameterizedTest
  @ValueSource(strings = {"halt", "full"})
  void theJvmMayBeProcessOne(String how) throws Exception {
    assumeTrue(hasContainers(), "a pid namespace can be made here");
    assertHalted(run(CONTAINER, ARCHIVE, how), 79);
  }

  @ParameterizedTest
  @ValueSource(strings = {"halt", "full"})
  void withoutNativeAccessTheJvmKillsItself(String how) throws Exception {
    assertHalted(run(List.of(), NO_NATIVE_ACCESS, how), 137);
  }

  @ParameterizedTest
  @ValueSource(strings = {"halt", "full"})
  void withoutNativeAccessProcessOneEndsByABusError(String how) throws Exception {
    assumeTrue(hasContainers(), "a pid namespace can be made here");
    assertHalted(run(CONTAINER, NO_NATIVE_ACCESS, how), 135);
  }

  @Test
  void aHaltThatHangsForAnotherReasonIsCutShort() throws Exception {
    assertHalted(run(List.of(), "--add-opens=java.base/java.lang=ALL-UNNAMED", "hang"), 137);
  }

  @Test
  void aHaltNeedsNoFurtherThread() throws Exception {
    assertHalted(run(List.of(), "-Xshare:auto", "threadless"), 79);
  }

  private void assertHalted(ChildJvm.Ended ended, int status) {
    // The options of AOT create an empty file at the start.
    assertThat(folder.toFile())
        .isDirectoryNotContaining(
            file -> file.getName().startsWith("archive") && file.length() > 0);
    assertThat(ended.status()).as(ended.output()).isEqualTo(status);
  }

  private boolean hasContainers() throws InterruptedException {
    try {
      return run(CONTAINER, "-version", "exit").status() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private ChildJvm.Ended run(List<String> wrapper, String options, String how)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(wrapper);
    command.addAll(List.of(ChildJvm.JAVA, "-Xmx32m", "-XX:TieredStopAtLevel=1", "-cp", classPath));
    command.addAll(List.of(options.split(" ", -1)));
    command.addAll(List.of(Application.class.getName(), how));
    return ChildJvm.run(
        folder.resolve("output"), new ProcessBuilder(command).directory(folder.toFile()));
  }

  static final class Application {
    private static @Nullable Object ballast;

    private Application() {}

    public static void main(String[] args) throws Exception {
      Halter halter = Halter.jvm();
      switch (args[0]) {
        case "exit" -> System.exit(0);
        case "full" -> fillHeap();
        case "hang" -> {
          // Stands for a native agent or a collector that holds the halt up while threads run on.
          var lock = Class.forName("java.lang.Shutdown").getDeclaredField("haltLock");
          lock.setAccessible(true);
          synchronized (lock.get(null)) {
            Thread watchdog = new Thread(() -> halter.halt(Watchdog.HALT_STATUS));
            watchdog.start();
            watchdog.join(5_000);
          }
        }
        case "threadless" -> {
          // No system has room for such a stack.
          var watchdog = halter.getClass().getDeclaredField("watchdog");
          watchdog.setAccessible(true);
          watchdog.set(halter, new Thread(null, () -> {}, "huge", Long.MAX_VALUE / 2));
        }
        default -> {}
      }
      halter.halt(Watchdog.HALT_STATUS);
    }

    private static void fillHeap() {
      for (int size = 1 << 16; size > 0; ) {
        try {
          @Nullable Object[] more = new Object[size];
          more[0] = ballast;
          ballast = more;
        } catch (OutOfMemoryError e) {
          size /= 4;
        }
      }
    }
  }
}
