package io.pacekeeper.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundFilterTest {

  private final RoundFilter filter = new RoundFilter(0);

  @Test
  void replaysTakeNothingFromAHolderWithTheShortestLease() {
    for (long round = 1; round < 500; round++) {
      long now = round * Duration.ofMillis(500).dividedBy(32).toNanos();
      long newest = round;
      assertThat(filter.admits(round, now)).isTrue();
      assertThat(filter.admits(round - 1, now)).isFalse();
      assertThat(LongStream.range(0, 100).filter(copy -> filter.admits(newest, now)))
          .hasSize(RoundFilter.COPIES - 1);
    }
  }

  @Test
  void aPeerThatSendsTooMuchIsHeardAgainWhenItSlowsDown() {
    long now = Duration.ofHours(1).toNanos();
    assertThat(LongStream.range(0, 1_000).filter(round -> filter.admits(round, now)))
        .hasSize(RoundFilter.BURST);
    assertThat(filter.admits(1_000, now + Duration.ofMillis(10).toNanos())).isTrue();
  }
}
