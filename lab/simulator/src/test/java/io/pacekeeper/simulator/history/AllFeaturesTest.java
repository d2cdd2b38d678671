package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories with live migration, notifications, and promotable or globally unique groups. Among
 * other invariants, they check that a clone with a {@code promoted-max} of 1 never has two
 * primaries.
 */
@Tag("slow")
class AllFeaturesTest {
  /**
   * Instances of a cloned group that would move for ever: with notifications, with a batch limit.
   */
  private static final long[] FOUND_BEFORE = {744, 1742};

  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() {
    Seeds seeds = Seeds.of(4, 200);
    if (seeds.isReplay()) {
      history(seeds.from()).listen(System.out::println).run();
      return;
    }
    AtomicInteger migrations = new AtomicInteger();
    Invariant counting =
        (happening, world) ->
            migrations.addAndGet(happening instanceof Happening.StateReceived ? 1 : 0);
    seeds.stream().parallel().forEach(seed -> history(seed).keep(counting).run());
    assertThat(migrations).hasPositiveValue();
  }

  @Test
  void theHistoriesThatOnceFoundFaultsKeepTheInvariantsAndHeal() {
    assertThat(LongStream.of(FOUND_BEFORE).parallel().map(seed -> history(seed).run()))
        .allMatch(events -> events > 100);
  }

  private static Simulation history(long seed) {
    Simulation simulation = new Simulation(seed).useAllFeatures();
    return seed % 2 == 0 ? simulation.declareAnything() : simulation;
  }
}
