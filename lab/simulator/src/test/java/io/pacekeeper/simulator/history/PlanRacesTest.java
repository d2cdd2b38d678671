package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Short random histories in which faults strike just when a succession plan is used. */
@Tag("slow")
class PlanRacesTest {
  @Test
  void everyInvariantHoldsWhetherThePlanIsUsedOrNot() {
    Seeds seeds = Seeds.of(60, 2_000);

    long used = seeds.stream().parallel().filter(PlanRacesTest::usesPlan).count();

    if (!seeds.isReplay()) {
      assertThat(used)
          .as("histories in which a plan is used")
          .isBetween(seeds.count() / 5, seeds.count() - 1);
    }
  }

  private static boolean usesPlan(long seed) {
    AtomicBoolean used = new AtomicBoolean();
    new Simulation(seed)
        .raceWithPlan()
        .keep((happening, world) -> {
          if (happening instanceof Happening.Written written
              && written.changes().stream().anyMatch(PlanRacesTest::isUse)) {
            used.set(true);
          }
        })
        .run();
    return used.get();
  }

  private static boolean isUse(DocumentChange change) {
    Stored after = change.after();
    return after != null && after.document() instanceof PlanDocument plan && plan.isUsed();
  }
}
