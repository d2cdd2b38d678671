package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.fencing.FencingHistory;
import io.pacekeeper.simulator.seed.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Histories with slow devices. A replay prints its history. */
@Tag("slow")
class FencingHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(30, 120);

  @Test
  void fencingIsRightWhicheverTimerEndsFirst() {
    long cuts = SEEDS.stream().parallel().map(FencingHistoriesTest::run).sum();
    if (!SEEDS.isReplay()) {
      assertThat(cuts).as("hosts that a device has switched off").isGreaterThan(SEEDS.count() / 2);
    }
  }

  private static long run(long seed) {
    FencingHistory fencing = new FencingHistory(seed);
    if (SEEDS.isReplay()) {
      fencing.history().listen(System.out::println);
    }
    return fencing.run();
  }
}
