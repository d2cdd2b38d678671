package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PauseMeterTest {
  private final PauseMeter meter = new PauseMeter();

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  @Test
  void neitherTheFirstLookNorASleepIsAPause() {
    assertThat(meter.look(millis(90_000))).isNull();
    assertThat(meter.look(millis(90_300))).isNull();
  }

  @Test
  void aPauseIsToldOnceWithoutTheSleepBeforeIt() {
    meter.look(0);

    assertThat(meter.look(millis(10_200))).hasSeconds(10);
    assertThat(meter.look(millis(10_201))).isNull();
  }
}
