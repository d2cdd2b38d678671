package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.peer.PeerHistory;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Short histories with peers. A replay prints its history.
 *
 * <p>A history has two to seven nodes with peer ports, leases of 3 s or mixed ones, and an outage
 * limit of at most 30 s. Their messages are lost, delayed, doubled or cut off in one direction.
 *
 * <p>Nothing may start while only promises keep a lease, and no device may fence such a node
 * unasked. An outage of the store alone must change nothing, and a lost host must cost one lease.
 */
@Tag("slow")
class PeerHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(6, 300);

  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() {
    assertRanOnPromises(run(SEEDS, PeerHistory::runFaults));
  }

  @Test
  void anOutageOfTheStoreAloneChangesNothing() {
    assertRanOnPromises(run(SEEDS.oneIn(3), PeerHistory::runOutages));
  }

  @Test
  void orderedStartsWaitForTheStore() {
    run(SEEDS.oneIn(6), PeerHistory::runStarts);
  }

  @Test
  void aLostHostCostsOneLease() {
    run(SEEDS.oneIn(6), PeerHistory::runLoss);
  }

  private static void assertRanOnPromises(long monitors) {
    if (!SEEDS.isReplay()) {
      assertThat(monitors).as("monitors on promises").isPositive();
    }
  }

  private static long run(Seeds seeds, Consumer<PeerHistory> story) {
    return seeds.stream()
        .parallel()
        .map(seed -> {
          PeerHistory history = new PeerHistory(seed);
          if (seeds.isReplay()) {
            history.listen(System.out::println);
          }
          story.accept(history);
          return history.monitorsOnPromises();
        })
        .sum();
  }
}
