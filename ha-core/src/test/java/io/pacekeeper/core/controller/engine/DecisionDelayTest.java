package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Moment;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DecisionDelayTest {
  private final DecisionDelay delay = new DecisionDelay();

  @Test
  void fewOperationsDelayADecisionByOneStep() {
    assertThat(delay.delays(true, true, false, at(0))).isTrue();
    assertThat(delay.wakeAtNanos(Long.MAX_VALUE)).isZero();
    assertThat(delay.delays(true, false, false, at(0))).isFalse();
  }

  @Test
  void operationsThatHangDelayItOnlyBriefly() {
    assertThat(delay.delays(true, true, true, at(0))).isTrue();
    assertThat(delay.delays(true, false, true, at(49))).isTrue();
    assertThat(delay.wakeAtNanos(Long.MAX_VALUE)).isEqualTo(at(50).nanos());
    assertThat(delay.delays(true, false, true, at(50))).isFalse();
  }

  @Test
  void operationsThatNeverEndCannotStarveIt() {
    assertThat(
            IntStream.range(0, 10_000)
                .takeWhile(millis -> delay.delays(true, true, true, at(millis)))
                .count())
        .isEqualTo(500);
  }

  private static Moment at(long millis) {
    return new Moment(millis * 1_000_000, Instant.EPOCH);
  }
}
