package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.Simulation;
import io.pacekeeper.testkit.invariant.Happening;
import io.pacekeeper.testkit.invariant.Invariant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Histories in which every service that can saves checkpoints. */
class CheckpointHistoriesTest {
  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() {
    Seeds seeds = Seeds.of(3, 150);
    if (seeds.isReplay()) {
      history(seeds.from()).listen(System.out::println).run();
      return;
    }
    AtomicInteger inherited = new AtomicInteger();
    Invariant counting =
        (happening, world) -> {
          if (happening instanceof Happening.CheckpointsReceived got && !got.values().isEmpty()) {
            inherited.incrementAndGet();
          }
        };

    seeds.stream().parallel().forEach(seed -> history(seed).keep(counting).run());

    assertThat(inherited).hasPositiveValue();
  }

  private static Simulation history(long seed) {
    Simulation simulation = new Simulation(seed).useCheckpoints();
    return switch (Math.floorMod(seed, 3)) {
      case 0 -> simulation.raceWithPlan();
      case 1 -> simulation.useAllFeatures();
      default -> simulation;
    };
  }
}
