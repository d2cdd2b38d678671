package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.runtime.ThreadShortage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with real companions of the test's own JVM. Their kill time is always too far away to be
 * reached.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class CompanionProcessTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A short timeout after which a silent companion is replaced, or reported as missing. */
  private static final Duration SOON = Duration.ofSeconds(2);

  @TempDir Path folder;
  private final AtomicInteger guards = new AtomicInteger();
  private final AtomicInteger missing = new AtomicInteger();
  private final OuterWatchdog.Listener listener =
      new OuterWatchdog.Listener() {
        @Override
        public void guards() {
          guards.incrementAndGet();
          whenItGuards.run();
        }

        @Override
        public void doesNotGuard() {
          missing.incrementAndGet();
        }
      };
  private volatile Runnable whenItGuards = () -> {};
  private final SortedMap<String, String> more = new TreeMap<>();
  private Path log;
  private CompanionProcess companion;

  @BeforeEach
  void makeCompanion() {
    log = folder.resolve("log");
    companion = companion(SmallCompanion.class.getName(), TIMEOUT);
  }

  @AfterEach
  void endCompanion() {
    companion.close();
    assertThat(process()).isEmpty();
  }

  private CompanionProcess companion(String main, Duration timeout) {
    return companion(
        main, timeout, List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
  }

  private CompanionProcess companion(String main, Duration timeout, List<String> classPath) {
    SortedMap<String, String> settings = new TreeMap<>(more);
    settings.put("told", "a secret: \u00e9 + %");
    settings.put("empty", "");
    settings.put(CompanionLaunch.LOG, log.toString());
    CompanionLaunch launch = new CompanionLaunch(classPath, main, settings);
    return new CompanionProcess(
        "shop", "node1", launch, new CompanionProcess.Timeouts(timeout, timeout, SOON), listener);
  }

  private static Optional<ProcessHandle> process() {
    return ProcessHandle.current().children().filter(CompanionProcessTest::isCompanion).findFirst();
  }

  /**
   * Returns whether a child process is this test's companion. Other tests start child processes of
   * this JVM at the same time.
   */
  private static boolean isCompanion(ProcessHandle child) {
    try {
      String command = Files.readString(Path.of("/proc/" + child.pid() + "/cmdline"));
      return child.isAlive() && command.contains(SmallCompanion.class.getName());
    } catch (IOException e) {
      return false; // It has ended.
    }
  }

  private static void signal(ProcessHandle process, String signal) throws Exception {
    assertThat(process.isAlive()).as("its id is still its own").isTrue();
    String pid = Long.toString(process.pid());
    assertThat(new ProcessBuilder("sh", "-c", "kill " + signal + " " + pid).start().waitFor())
        .isZero();
  }

  private static OuterWatchdog.Watched watched(boolean armed) {
    return new OuterWatchdog.Watched("i1", System.nanoTime() + Duration.ofDays(1).toNanos(), armed);
  }

  @Test
  void itGuardsWhenItHasAnsweredAndIsToldEverythingThroughThePipe() throws Exception {
    assertThat(companion.awaitArmed(Duration.ZERO)).isFalse();
    companion.start();
    await().atMost(TIMEOUT).until(() -> guards.get() == 1);
    assertThat(companion.awaitArmed(Duration.ofMillis(50))).as("it is not armed").isFalse();
    companion.watch(watched(true));
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    companion.watch(watched(false));
    assertThat(companion.awaitArmed(Duration.ofMillis(50))).isFalse();
    await()
        .atMost(TIMEOUT)
        .until(() -> Files.exists(log) && Files.readString(log).contains("a secret: \u00e9 + %"));
    String arguments =
        Files.readString(Path.of("/proc/" + process().orElseThrow().pid() + "/cmdline"));
    String environment =
        Files.readString(Path.of("/proc/" + process().orElseThrow().pid() + "/environ"));
    assertThat(arguments + environment).doesNotContain("secret");
    assertThat(missing).hasValue(0);
  }

  @Test
  @Tag("thorough")
  void anErrorOnItsThreadIsFollowedByAnotherCompanion() {
    whenItGuards =
        () -> {
          if (guards.get() == 1) {
            throw new StackOverflowError("planted by a test");
          }
        };

    companion.start();

    await().atMost(TIMEOUT).until(() -> guards.get() == 2);
  }

  @Test
  void aFullHeapCostsNoCompanionThatWorks() {
    List<Set<ProcessHandle>> seen = new CopyOnWriteArrayList<>();
    whenItGuards =
        () -> {
          seen.add(
              ProcessHandle.current()
                  .children()
                  .filter(child ->
                      child
                          .info()
                          .commandLine()
                          .orElse("")
                          .contains(SmallCompanion.class.getName()))
                  .collect(Collectors.toSet()));
          if (guards.get() == 1) {
            throw new OutOfMemoryError("planted by a test");
          }
        };

    companion.start();

    await().atMost(TIMEOUT).until(() -> seen.size() == 2);
    assertThat(seen.get(1)).isNotEmpty().isEqualTo(seen.get(0));
  }

  @Test
  @Tag("thorough")
  void aCompanionWhoseAnswersHaveNoThreadIsFollowedByAnother() {
    try (var shortage = new ThreadShortage(CompanionProcess.class)) {
      shortage.lasts(false);
      companion = companion(SmallCompanion.class.getName(), TIMEOUT);
      shortage.lasts(true);

      companion.start();
      shortage.awaitRefusal();
    }

    await().atMost(TIMEOUT).until(() -> guards.get() == 1);
  }

  /**
   * The application's logging backend would make the companion write into the application's log
   * files, or fill the pipe.
   */
  @Test
  void itDoesNotUseTheLoggingBackendOnItsClassPath() {
    companion.start();
    await()
        .atMost(TIMEOUT)
        .until(() -> Files.exists(log) && Files.readString(log).contains("it logs to "));
    assertThat(log).content().contains("it logs to org.slf4j.helpers.NOPLoggerFactory");
  }

  /**
   * The companion guards the JVM even if the folder of its log is missing, or the log cannot be
   * written at all.
   */
  @ParameterizedTest
  @ValueSource(strings = {"no/such/log", "file/log", "/proc/log", "folder"})
  @Tag("slow")
  void itGuardsWhereverItsLogIs(String path) throws Exception {
    Files.createFile(folder.resolve("file"));
    Files.createDirectory(folder.resolve("folder"));
    log = folder.resolve(path);
    companion.close();
    companion = companion(SmallCompanion.class.getName(), TIMEOUT);
    companion.start();
    companion.watch(watched(true));
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    if (path.startsWith("no")) {
      await().atMost(TIMEOUT).until(() -> Files.exists(log));
    }
  }

  /**
   * The first companion's copies of the jars are deleted before the second companion starts, so
   * each companion needs its own copies.
   */
  @Test
  void jarsInsideAnApplicationsJarAreUnpackedForEachAndNothingIsLeftOver() throws Exception {
    companion.close();
    companion =
        companion(SmallCompanion.class.getName(), TIMEOUT, JarOfJars.make(folder.resolve("a b")));
    companion.watch(watched(true));
    companion.start();
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    Path first = unpacked(process().orElseThrow());
    process().orElseThrow().destroyForcibly();
    await().atMost(TIMEOUT).until(() -> guards.get() == 2);
    assertThat(first).doesNotExist();
    Path second = unpacked(process().orElseThrow());
    companion.close();
    assertThat(second).doesNotExist();
  }

  @Test
  @Tag("thorough")
  void itDeletesTheCopiesOfItsJarsOnceItHasStarted() throws Exception {
    companion.start();
    await().atMost(TIMEOUT).until(() -> guards.get() == 1);
    Path copies = unpacked(process().orElseThrow());
    await().atMost(TIMEOUT).until(() -> !Files.exists(copies));
    assertThat(guards).hasValue(1);
  }

  private static Path unpacked(ProcessHandle process) throws IOException {
    String[] words = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline")).split("\0");
    String option = "-Dpacekeeper.companion.unpacked=";
    return Stream.of(words)
        .filter(word -> word.startsWith(option))
        .map(word -> Path.of(word.substring(option.length())))
        .findFirst()
        .orElseThrow();
  }

  /**
   * The settings here are larger than a pipe, which holds 64 KB, or less if the user has many
   * pipes.
   */
  @Test
  void settingsThatFillThePipeReachIt() throws Exception {
    more.put("long", "x".repeat(200_000));
    companion.close();
    companion = companion(SmallCompanion.class.getName(), TIMEOUT);
    companion.start();
    companion.watch(watched(true));
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
  }

  @Test
  void anotherOneTakesThePlaceOfOneThatWasKilledAndKnowsWhatToGuard() throws Exception {
    companion.watch(watched(true));
    companion.start();
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    process().orElseThrow().destroyForcibly();
    await().atMost(TIMEOUT).until(() -> guards.get() == 2);
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    assertThat(missing).hasValue(0);
  }

  @Test
  @Tag("slow")
  void oneThatDoesNotAnswerIsReplaced() throws Exception {
    companion.close();
    companion = companion(SmallCompanion.class.getName(), SOON);
    companion.start();
    companion.watch(watched(true));
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    ProcessHandle first = process().orElseThrow();
    signal(first, "-STOP");
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          // Keep sending messages, because the companion's threads stop only a while after
          // SIGSTOP, and may answer once more.
          companion.watch(watched(true));
          return !first.isAlive();
        });
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
  }

  @Test
  void whatIsToldWhileItsThreadIsBusyIsToldAtOnceAfterwards() throws Exception {
    whenItGuards =
        () -> {
          companion.watch(watched(true));
          LockSupport.parkNanos(this, Duration.ofSeconds(1).toNanos());
        };
    companion.start();
    await().atMost(TIMEOUT).until(() -> guards.get() == 1);
    assertThat(companion.awaitArmed(Duration.ofSeconds(20))).isTrue();
  }

  @Test
  @Tag("slow")
  void sayingSomethingNeverBlocksThoughNobodyReads() throws Exception {
    companion.start();
    companion.watch(watched(true));
    assertThat(companion.awaitArmed(TIMEOUT)).isTrue();
    signal(process().orElseThrow(), "-STOP");
    long begun = System.nanoTime();
    for (int i = 0; i < 100_000; i++) {
      companion.watch(watched(true));
    }
    assertThat(System.nanoTime() - begun).isLessThan(Duration.ofSeconds(20).toNanos());
  }

  @Test
  @Tag("slow")
  void whatCannotBeStartedIsToldAfterAWhile() {
    companion.close();
    companion = companion("no.such.Main", SOON);
    companion.start();
    await().atMost(TIMEOUT).until(() -> missing.get() == 1);
    assertThat(guards).hasValue(0);
  }
}
