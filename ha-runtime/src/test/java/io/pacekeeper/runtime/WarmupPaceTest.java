package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmupPaceTest {
  private final WarmupPace pace = new WarmupPace(0);

  private static long millis(long count) {
    return count * 1_000_000;
  }

  @Test
  void itWaitsUntilNothingHasHappenedForHalfASecond() {
    pace.disturb(millis(2000));

    assertThat(pace.pauseNanos(millis(2100))).isEqualTo(millis(400));
    assertThat(pace.pauseNanos(millis(2600))).isZero();
  }

  @Test
  void itWorksForAThirdOfTheTime() {
    pace.worked(millis(1000), millis(1010));

    assertThat(pace.pauseNanos(millis(1010))).isEqualTo(millis(20));
  }

  @Test
  void itEndsAfterFiveSecondsOfWork() {
    pace.worked(0, millis(4000));
    assertThat(pace.isOver(millis(20_000))).isFalse();

    pace.worked(millis(20_000), millis(21_000));
    assertThat(pace.isOver(millis(21_000))).isTrue();
  }

  @Test
  void itEndsAfterAMinuteInAClusterThatIsNeverQuiet() {
    pace.disturb(millis(60_000));

    assertThat(pace.isOver(millis(60_000))).isTrue();
  }
}
