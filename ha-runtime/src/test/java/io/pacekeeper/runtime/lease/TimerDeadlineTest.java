package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.lease.HeldGrace;
import io.pacekeeper.runtime.FakeClock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The deadlines that a watchdog gives to its timer, with the kill budget of the default lease. */
class TimerDeadlineTest {
  private static final Duration QUARTER_OF_THE_KILL_BUDGET = Duration.ofMillis(250);

  private final FakeClock clock = new FakeClock();
  private final RecordingOuterWatchdog companion = new RecordingOuterWatchdog();
  private final RecordingTimer timer = new RecordingTimer();
  private final AtomicBoolean halted = new AtomicBoolean();

  /** Its halt returns, as if it hung. */
  @AutoClose
  private final LeaseWatchdog watchdog =
      new LeaseWatchdog(
          "timed",
          clock::nanos,
          _ -> halted.set(true),
          QUARTER_OF_THE_KILL_BUDGET,
          companion,
          false);

  private final class RecordingTimer implements ExitTimer {
    volatile @Nullable Long deadline;
    volatile boolean closed;
    volatile boolean couldBegin;

    @Override
    public void endAt(long nanos) {
      deadline = nanos;
      couldBegin = watchdog.mayBegin();
    }

    @Override
    public void cancel() {
      deadline = null;
    }

    @Override
    public void close() {
      cancel();
      closed = true;
    }
  }

  @BeforeEach
  void useTheTimer() {
    watchdog.use(timer);
  }

  private void renew(boolean armed, long graceNanos) {
    long killAt = clock.in(19_000);
    watchdog.set(
        new Effect.WatchdogDeadlines(
            clock.in(14_000), killAt, armed, "i1", clock.in(14_000), killAt + graceNanos));
  }

  @Test
  void theTimerEndsAfterTheCompanionsTurnAndBeforeTheLease() {
    renew(true, 0);

    assertThat(timer.deadline)
        .isGreaterThan(companion.watched.getLast().killAtNanos())
        .isLessThan(clock.in(20_000));
  }

  @Test
  void theTimerIsSetBeforeAnythingMayBegin() {
    renew(true, 0);

    assertThat(timer.deadline).isNotNull();
    assertThat(timer.couldBegin).isFalse();
    assertThat(watchdog.mayBegin()).isTrue();
  }

  @Test
  void aRenewalMovesIt() {
    renew(true, 0);
    clock.advanceMillis(2_500);
    renew(true, 0);

    assertThat(timer.deadline).isEqualTo(clock.in(19_875));
  }

  @Test
  void itFollowsTheGracePeriodOfARunInBothDirections() {
    renew(true, Duration.ofMinutes(10).toNanos());
    assertThat(timer.deadline).isEqualTo(clock.in(619_875));

    renew(true, Duration.ofSeconds(70).toNanos());
    assertThat(timer.deadline).isEqualTo(clock.in(89_875));
  }

  @Test
  void aNodeThatHasStoppedEverythingHasNoDeadline() {
    renew(true, 0);
    renew(false, 0);

    assertThat(timer.deadline).isNull();
  }

  @Test
  void idleJobsHaveNoDeadline() {
    renew(true, 0);
    renew(true, HeldGrace.ENDLESS.nanos());

    assertThat(timer.deadline).isNull();
  }

  @Test
  void aTimerThatComesLaterGetsTheCurrentDeadline() {
    renew(true, 0);
    RecordingTimer later = new RecordingTimer();

    watchdog.use(later);

    assertThat(later.deadline).isEqualTo(clock.in(19_875));
  }

  @Test
  void aHaltGetsTwoSecondsEvenIfNothingIsActive() {
    renew(false, 0);

    watchdog.halt("a stop failed");

    assertThat(timer.deadline).isEqualTo(clock.in(2_125));
  }

  @Test
  void aHaltDoesNotOutlastTheLease() {
    renew(true, 0);
    long beforeTheHalt = clock.in(19_875);
    clock.advanceMillis(18_900);

    watchdog.halt("a stop failed");

    assertThat(timer.deadline).isEqualTo(beforeTheHalt);
  }

  @Test
  void nothingPostponesTheTimerOnceAHaltIsRequested() {
    renew(true, 0);
    watchdog.halt("a stop failed");
    long limit = clock.in(2_125);
    clock.advanceMillis(1_000);

    renew(true, 0);
    renew(false, 0);
    watchdog.halt("another stop failed");
    watchdog.close();

    assertThat(timer.deadline).isEqualTo(limit);
  }

  @Test
  void nothingPostponesTheTimerOnceTheDeadlineWasMissed() {
    renew(true, 0);
    long limit = clock.in(19_875);
    clock.advanceMillis(19_000);
    await().untilTrue(halted);

    renew(true, 0);
    watchdog.close();

    assertThat(timer.deadline).isEqualTo(limit);
  }

  @Test
  void aWatchdogThatClosesDeletesItsTimerAndOneThatComesTooLate() {
    RecordingTimer late = new RecordingTimer();

    watchdog.close();
    watchdog.use(late);

    assertThat(timer.closed).isTrue();
    assertThat(late.closed).isTrue();
  }
}
