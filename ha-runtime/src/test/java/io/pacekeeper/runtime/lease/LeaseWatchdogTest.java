package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.FakeClock;
import io.pacekeeper.runtime.TestLoggers;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("It replaces System.err, and blocks a logger that other tests use")
class LeaseWatchdogTest {
  private final FakeClock clock = new FakeClock();
  private final BlockingQueue<Integer> halts = new LinkedBlockingQueue<>();
  private final LeaseWatchdog watchdog =
      new LeaseWatchdog("guarded", clock::nanos, halts::add, Duration.ofMillis(200));

  @AfterEach
  void close() {
    watchdog.close();
  }

  @Test
  void itHaltsWhenTheDeadlinePassesWhileArmed() throws Exception {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));
    assertThat(watchdog.isOver()).isFalse();

    clock.advanceMillis(200);

    assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
  }

  @Test
  void itDoesNotHaltBeforeTheDeadline() {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));

    clock.advanceMillis(199);

    await().during(Duration.ofMillis(300)).until(halts::isEmpty);
  }

  @Test
  void itDoesNotHaltWhenNothingIsActive() {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), false, "i1"));

    clock.advanceMillis(10_000);

    await().during(Duration.ofMillis(300)).until(halts::isEmpty);
    assertThat(watchdog.isOver()).isFalse();
  }

  @ParameterizedTest(name = "required: {0}")
  @ValueSource(booleans = {false, true})
  void aRunWaitsForACompanionThatWorksOrIsRequired(boolean required) throws Exception {
    RecordingOuterWatchdog outer = new RecordingOuterWatchdog();
    try (LeaseWatchdog backed =
        new LeaseWatchdog(
            "backed", clock::nanos, halts::add, Duration.ofMillis(200), outer, required)) {
      backed.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));
      assertThat(backed.awaitOuterWatchdogForRun()).isEqualTo(!required);

      outer.ready = true;
      assertThat(backed.awaitOuterWatchdogForRun()).isFalse();

      outer.answers = true;
      assertThat(backed.awaitOuterWatchdogForRun()).isTrue();
    }
  }

  @ParameterizedTest(name = "from {0} s to {1} s, and a working companion: {2}")
  @CsvSource({
    "600, 70, true, true",
    "600, 70, false, false",
    "600, 600, true, false",
    "70, 600, true, false",
    "600, 0, true, false"
  })
  void theCompanionConfirmsAShorterGraceBeforeTheNodeCanStoreIt(
      int from, int to, boolean works, boolean waits) {
    RecordingOuterWatchdog outer = new RecordingOuterWatchdog();
    outer.ready = works;
    try (LeaseWatchdog backed =
        new LeaseWatchdog(
            "backed", clock::nanos, halts::add, Duration.ofMillis(200), outer, false)) {
      for (int grace : List.of(from, to)) {
        clock.advanceMillis(1);
        backed.set(
            new Effect.WatchdogDeadlines(
                clock.in(100),
                clock.in(200),
                true,
                "i1",
                clock.in(100),
                clock.in(200 + grace * 1000L)));
      }
    }

    assertThat(outer.awaited).isEqualTo(waits ? List.of(2) : List.of());
  }

  @Test
  void aRenewalMovesTheDeadline() {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(1_100), clock.in(1_200), true, "i1"));

    clock.advanceMillis(1_000);

    await().during(Duration.ofMillis(300)).until(halts::isEmpty);
    assertThat(watchdog.remainingNanos()).isEqualTo(Duration.ofMillis(200).toNanos());
  }

  @Test
  void aRenewalThatIsHeardOfWhenTheDeadlineHasPassedDoesNotMoveIt() throws Exception {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));

    clock.advanceMillis(200);
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(1_100), clock.in(1_200), true, "i1"));

    assertThat(watchdog.isOver()).isTrue();
    assertThat(watchdog.mayBegin()).isFalse();
    assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
  }

  @Test
  void beforeTheFirstDeadlinesNothingMayBegin() {
    assertThat(watchdog.mayBegin()).isFalse();
    assertThat(watchdog.remainingNanos()).isZero();
  }

  @Test
  void afterTheBeginningsEndNothingMayBegin() {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), true, "i1"));
    assertThat(watchdog.mayBegin()).isTrue();

    clock.advanceMillis(100);

    assertThat(watchdog.mayBegin()).isFalse();
    assertThat(watchdog.isOver()).isFalse();
  }

  @Test
  void itHaltsWhenAskedThoughNothingIsArmedAndNothingBeginsFromThenOn() throws Exception {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(200), false, "i1"));

    watchdog.halt("a stop failed");

    assertThat(watchdog.isOver()).isTrue();
    assertThat(watchdog.mayBegin()).isFalse();
    assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
  }

  @Test
  void itHaltsWhenAskedThoughItWasClosed() throws Exception {
    watchdog.close();
    await().until(() -> watchdogThreads() == 0);

    watchdog.halt("a stop failed");

    assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
  }

  @Test
  void aHaltAfterAPauseStillSaysWhy() throws Exception {
    PrintStream original = System.err;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    BlockingQueue<String> atHalt = new LinkedBlockingQueue<>();
    Halter halter = status -> atHalt.add(written.toString(StandardCharsets.UTF_8));
    System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
    try {
      // Without a wait it is a race, which the line wins now and then.
      for (int i = 0; i < 5; i++) {
        try (LeaseWatchdog late =
            new LeaseWatchdog("late" + i, clock::nanos, halter, Duration.ofMillis(200))) {
          late.set(new Effect.WatchdogDeadlines(clock.in(-9_000), clock.in(-5_000), true, "i1"));
          assertThat(atHalt.poll(10, TimeUnit.SECONDS))
              .contains("late" + i + " this JVM is halted");
        }
      }
    } finally {
      System.setErr(original);
    }
  }

  @Test
  void aLoggerThatBlocksDoesNotHoldUpTheHalt() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    BlockingAppender appender = new BlockingAppender(never);
    appender.start();
    Logger logger = TestLoggers.of(LeaseWatchdog.class);
    logger.addAppender(appender);
    try {
      watchdog.halt("a stop failed");

      assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
      assertThat(appender.entered.getCount()).isZero();
    } finally {
      never.countDown();
      logger.detachAppender(appender);
    }
  }

  @Test
  void theOuterWatchdogHearsEveryDeadlineAndHasItsTurnAfterThisOne() {
    RecordingOuterWatchdog outer = new RecordingOuterWatchdog();
    try (LeaseWatchdog both =
        new LeaseWatchdog(
            "guarded", clock::nanos, halts::add, Duration.ofMillis(200), outer, false)) {
      both.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(300), true, "i1"));
      both.set(new Effect.WatchdogDeadlines(clock.in(100), clock.in(900), false, null));
    }

    assertThat(outer.watched)
        .containsExactly(
            new OuterWatchdog.Watched("i1", clock.in(900), true),
            new OuterWatchdog.Watched(null, clock.in(1_500), false));
  }

  /** Resources must not start even if the halt hangs. */
  @Test
  void whatIsToBeHaltedIsKilledFromOutsideAsWell() {
    assertThat(killedAfterMillis(new Effect.WatchdogDeadlines(0, 0, false, null)))
        .as("a JVM has time to halt by itself")
        .isBetween(1_000L, 2_000L);
  }

  @Test
  void aHaltThatHangsIsKilledBeforeTheLeaseEnds() {
    assertThat(
            killedAfterMillis(
                new Effect.WatchdogDeadlines(clock.in(100), clock.in(300), true, "i1")))
        .isBetween(600L, 900L);
  }

  private long killedAfterMillis(Effect.WatchdogDeadlines deadlines) {
    RecordingOuterWatchdog outer = new RecordingOuterWatchdog();
    try (LeaseWatchdog both =
        new LeaseWatchdog(
            "guarded", clock::nanos, status -> {}, Duration.ofMillis(200), outer, false)) {
      both.set(deadlines);
      both.halt("a stop failed");
    }
    assertThat(outer.kills).containsExactly("a stop failed");
    return Duration.ofNanos(outer.killAtNanos - System.nanoTime()).toMillis();
  }

  @Test
  void aClockThatFailsHalts() throws Exception {
    LeaseWatchdog broken =
        new LeaseWatchdog(
            "broken",
            () -> {
              throw new IllegalStateException("no clock");
            },
            halts::add,
            Duration.ofMillis(200));

    assertThat(halts.poll(10, TimeUnit.SECONDS)).isEqualTo(Watchdog.HALT_STATUS);
    broken.close();
  }

  private static long watchdogThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("ha-guarded-guard"))
        .count();
  }

  private static final class BlockingAppender extends AppenderBase<ILoggingEvent> {
    private final CountDownLatch released;
    private final CountDownLatch entered = new CountDownLatch(1);

    BlockingAppender(CountDownLatch released) {
      this.released = released;
    }

    @Override
    protected void append(ILoggingEvent event) {
      entered.countDown();
      try {
        released.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
