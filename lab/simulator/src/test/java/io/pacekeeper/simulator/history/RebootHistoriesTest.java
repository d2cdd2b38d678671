package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pacekeeper.simulator.fencing.FencingHistory;
import io.pacekeeper.simulator.seed.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The histories of {@link FencingHistoriesTest}, with devices that may lack {@code reboot}, {@code
 * on} or both. After each fencing, the status must name each host that stays off. A replay prints
 * its history.
 */
@Tag("slow")
class RebootHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(20, 120);

  @Test
  void aRebootSwitchesTheHostOnAgainOrTheStatusSaysThatItIsOff() {
    long cuts = SEEDS.stream().parallel().map(RebootHistoriesTest::run).sum();
    if (!SEEDS.isReplay()) {
      assertThat(cuts).as("hosts that a device has switched off").isGreaterThan(SEEDS.count() / 2);
    }
  }

  @Test
  void theStatusSaysThatAHostMayBeOffWhileAnOnFollowsAnOffThatTimedOut() {
    assertThatNoException().isThrownBy(() -> run(17995715160113L));
  }

  private static long run(long seed) {
    FencingHistory fencing = FencingHistory.withAnyActions(seed);
    if (SEEDS.isReplay()) {
      fencing.history().listen(System.out::println);
    }
    return fencing.run();
  }
}
