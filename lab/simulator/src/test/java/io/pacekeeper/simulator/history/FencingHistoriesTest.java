package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.fencing.FencingHistory;
import io.pacekeeper.simulator.seed.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories with slow devices. A replay prints its history.
 *
 * <p>Each history loses three nodes, and waits until their fencing has ended. It has two to four
 * nodes with companions, and in a quarter of the histories they have peers. Every third seed has
 * the default timeouts. The others have leases of 5 to 30 s, and sessions from half to twice the
 * lease. Some stores grant a session of only a fifth of the lease.
 *
 * <p>The devices are a board, two power strips, or both as two levels. In half of the histories
 * they are fence agents. A call takes 0 to 80 s. Some devices fail or hang, also after the host is
 * repaired.
 *
 * <p>The lost node freezes, dies or is cut off, or its JVM hangs. It may be the DC, and may return
 * at any time. Alternatively, the store is down for 0.5 to 3.5 leases, and JVMs leave or crash
 * meanwhile. The node that calls the device may lose its connection to the store at the same
 * moment. Before or during a call, that node may itself be lost, crash or leave.
 *
 * <p>Besides the invariants of fencing, the histories check that a call waits for the end of the
 * session and of the promises, and that a return between two calls ends the fencing.
 */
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
