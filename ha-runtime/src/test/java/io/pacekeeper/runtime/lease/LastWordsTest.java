package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.FakeClock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What the companion and standard error have received when the guard halts the JVM. */
@Isolated("It replaces System.err, and a halt waits only briefly for its words")
class LastWordsTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final String LEASE = "its lease is about to expire and resources are still active";

  private final FakeClock clock = new FakeClock();
  private final RecordingOuterWatchdog companion = new RecordingOuterWatchdog();
  private Duration word = LONG;
  private Consumer<Thread> starter = Thread::start;
  private String throttling = "";
  private Supplier<String> names = () -> "ledger, import";
  private Supplier<String> place = () -> " is at Ledger.flush";

  private List<String> saidAfter(Consumer<LeaseWatchdog> cause) {
    CompletableFuture<List<String>> said = new CompletableFuture<>();
    Halter halter = status -> said.complete(List.copyOf(companion.haltReasons));
    try (var watchdog =
        new LeaseWatchdog("shop", clock::nanos, halter, word, companion, false, starter)) {
      watchdog.use(
          new Whereabouts() {
            @Override
            public String active() {
              return names.get();
            }

            @Override
            public String places(@Nullable String resource) {
              return (resource == null ? "each" : resource) + place.get();
            }
          });
      watchdog.useThrottling(() -> throttling);
      cause.accept(watchdog);
      assertThat(said).succeedsWithin(LONG.dividedBy(2));
      return said.join();
    }
  }

  private String printedWith(HeapWatch heap) {
    PrintStream original = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      ThreadGroup group = Thread.currentThread().getThreadGroup();
      new LastWords("heavy", companion, heap, word.toNanos(), group, starter)
          .say(new Effect.Halt(LEASE), 0, "");
      return printed.toString(StandardCharsets.UTF_8);
    } finally {
      System.setErr(original);
    }
  }

  private Effect.WatchdogDeadlines endingIn(long millis) {
    return new Effect.WatchdogDeadlines(clock.in(millis), clock.in(millis), true, "i1");
  }

  @Test
  void theEndOfTheLeaseNamesWhatIsActiveAndThenSaysWhereItIs() {
    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0))))
        .containsExactly(
            LEASE,
            LEASE + "; active: ledger, import",
            LEASE + "; active: ledger, import; each is at Ledger.flush");
  }

  @Test
  void aHaltForOneResourceLeavesTheOthersOut() {
    assertThat(saidAfter(watchdog -> watchdog.halt(new Effect.Halt("its stop failed", "ledger"))))
        .endsWith("its stop failed; ledger is at Ledger.flush");
  }

  @Test
  void theEndOfTheLeaseNamesACpuLimitInItsFirstLine() {
    throttling = "its CPU limit has throttled it";

    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0))))
        .startsWith(
            LEASE + "; its CPU limit has throttled it",
            LEASE + "; its CPU limit has throttled it; active: ledger, import");
  }

  @Test
  void aHaltLongBeforeTheEndOfTheLeaseNamesNoCpuLimit() {
    throttling = "its CPU limit has throttled it";

    List<String> said =
        saidAfter(watchdog -> {
          watchdog.set(endingIn(10_000));
          watchdog.halt("its stop failed");
        });

    assertThat(said).isNotEmpty().noneMatch(line -> line.contains("CPU"));
  }

  @Test
  void withoutAThreadTheCompanionNamesTheCpuLimit() {
    throttling = "its CPU limit has throttled it";
    starter =
        thread -> {
          throw new OutOfMemoryError("unable to create native thread");
        };

    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0)))).isEmpty();
    assertThat(companion.kills).containsExactly(LEASE + "; its CPU limit has throttled it");
  }

  @Test
  void theEndOfAGraceIsNotCalledTheEndOfTheLease() {
    long lease = clock.in(-60_000);
    Effect.WatchdogDeadlines graced =
        new Effect.WatchdogDeadlines(lease, lease, true, "i1", lease, clock.in(0));

    assertThat(saidAfter(watchdog -> watchdog.set(graced))).last().asString().contains("its grace");
  }

  @Test
  void aFailureSaysWhereItWasThrown() {
    assertThat(
            saidAfter(
                watchdog -> watchdog.haltAfter("it failed: ", new IllegalStateException("bug"))))
        .first()
        .asString()
        .matches("it failed: java.lang.IllegalStateException: bug at .*LastWordsTest.java.*");
  }

  @Test
  void aStackTraceThatHangsCostsNeitherTheHaltNorTheCause() {
    CompletableFuture<String> never = new CompletableFuture<>();
    place = never::join;
    word = Duration.ofMillis(500);

    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0))))
        .containsExactly(LEASE, LEASE + "; active: ledger, import");
    never.complete("");
  }

  @Test
  void aMeasurementOfTheHeapThatHangsDoesNotCostTheCause() {
    CompletableFuture<Long> never = new CompletableFuture<>();
    word = Duration.ofSeconds(1);

    assertThat(printedWith(new HeapWatch(never::join)))
        .contains("cluster=heavy this JVM is halted: " + LEASE);
    assertThat(companion.haltReasons).containsExactly(LEASE);
    never.complete(0L);
  }

  @Test
  void aHeapThatIsNearlyFullIsNamedAfterTheCause() {
    assertThat(printedWith(new HeapWatch(Runtime.getRuntime()::maxMemory)))
        .containsSubsequence(LEASE, "cluster=heavy it is short of memory");
    assertThat(companion.haltReasons)
        .last()
        .asString()
        .startsWith(LEASE + "; it is short of memory");
  }

  @Test
  void aHaltThatIsLateTakesNoStackTrace() {
    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(-LONG.toMillis()))))
        .noneMatch(line -> line.contains("flush"));
  }

  /** In a full heap one collection follows another. */
  @Test
  void aPauseThatUsesUpTheTimeDoesNotCostTheCause() {
    word = Duration.ofMillis(150);
    starter =
        thread -> {
          await().pollDelay(word).until(() -> true);
          thread.start();
        };
    // The guard is back from the pause before the words are.
    names =
        () -> {
          LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
          return "ledger";
        };

    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0))))
        .contains(LEASE + "; active: ledger");
  }

  @Test
  void aLongReasonOfManyLinesLeavesRoomForThePlaceInOneWriteToAPipe() {
    Effect.Halt halt = new Effect.Halt("größer\n" + "€".repeat(10_000), "ledger");

    String said = saidAfter(watchdog -> watchdog.halt(halt)).get(1);

    assertThat(said).startsWith("größer €€").endsWith("€; ledger is at Ledger.flush");
    assertThat(said.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(4096);
  }

  @Test
  void withoutAThreadTheJvmIsHaltedAndTheCompanionSaysWhy() {
    starter =
        thread -> {
          throw new OutOfMemoryError("unable to create native thread");
        };

    assertThat(saidAfter(watchdog -> watchdog.set(endingIn(0)))).isEmpty();
    assertThat(companion.kills).containsExactly(LEASE);
  }
}
