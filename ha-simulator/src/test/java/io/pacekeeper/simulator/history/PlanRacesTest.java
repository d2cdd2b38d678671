package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.Simulation;
import io.pacekeeper.testkit.invariant.Happening;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Short random histories around the use of a succession plan. It takes the options of {@link
 * SimulationTest}.
 */
class PlanRacesTest {
  @Test
  void everyInvariantHoldsWhetherThePlanIsUsedOrNot() {
    Long seed = Long.getLong("pacekeeper.seed");
    long from = Long.getLong("pacekeeper.from", 1);
    long histories =
        Long.getLong(
            "pacekeeper.histories", Boolean.getBoolean("pacekeeper.thorough") ? 2_000 : 60);
    LongStream seeds =
        seed == null ? LongStream.range(from, from + histories) : LongStream.of(seed);

    long used = seeds.parallel().filter(PlanRacesTest::usesPlan).count();

    if (seed == null) {
      assertThat(used)
          .as("histories in which a plan is used")
          .isBetween(histories / 5, histories - 1);
    }
  }

  private static boolean usesPlan(long seed) {
    AtomicBoolean used = new AtomicBoolean();
    new Simulation(seed)
        .raceWithPlan()
        .keep(
            (happening, world) -> {
              if (happening instanceof Happening.Written written
                  && written.changes().stream().anyMatch(PlanRacesTest::isUse)) {
                used.set(true);
              }
            })
        .run();
    return used.get();
  }

  private static boolean isUse(Happening.Change change) {
    Stored after = change.after();
    return after != null && after.document() instanceof PlanDocument plan && plan.isUsed();
  }
}
