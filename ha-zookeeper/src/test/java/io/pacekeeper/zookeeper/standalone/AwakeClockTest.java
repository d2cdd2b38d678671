package io.pacekeeper.zookeeper.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AwakeClockTest {
  private final AtomicLong system = new AtomicLong();
  private final AwakeClock clock = new AwakeClock(system::get);
  private final AtomicBoolean fails = new AtomicBoolean();
  private volatile boolean rival;
  private volatile boolean takenOver;

  @BeforeEach
  void watch() {
    clock.watch(
        new AwakeClock.Rivals() {
          @Override
          public boolean exist() {
            return rival;
          }

          @Override
          public boolean haveTakenOver() {
            if (fails.getAndSet(false)) {
              throw new OutOfMemoryError("planted");
            }
            return takenOver;
          }
        });
  }

  @AfterEach
  void unwatch() {
    clock.unwatch();
  }

  private long millisAfter(long millis) {
    system.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    return TimeUnit.NANOSECONDS.toMillis(clock.now().nanos());
  }

  @Test
  void timePassesExceptInAPause() {
    assertThat(millisAfter(100)).isEqualTo(100);
    assertThat(millisAfter(60_000)).isEqualTo(100);
    assertThat(millisAfter(100)).isEqualTo(200);
  }

  @Test
  void aPauseCountsWhileThereIsAnotherNode() {
    rival = true;
    assertThat(millisAfter(60_000)).isEqualTo(60_000);
    rival = false;
    assertThat(millisAfter(60_000)).isEqualTo(60_000);
  }

  @Test
  void allTimeCountsOnceTheServerHasStopped() {
    clock.unwatch();
    assertThat(millisAfter(60_000)).isEqualTo(60_000);
  }

  @Test
  void itsThreadSurvivesAnErrorAndCountsThePauseAfterATakeover() {
    assertThat(millisAfter(60_000)).isZero();
    fails.set(true);
    await().untilFalse(fails);
    takenOver = true;
    await().until(() -> millisAfter(0) == 60_000);
  }
}
