package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.testkit.Simulation;
import io.pacekeeper.testkit.invariant.Happening;
import io.pacekeeper.testkit.invariant.Invariant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Histories with live migration, notifications, and promotable or globally unique groups: 4 in the
 * quick run, 2,000 in the thorough one, and as many as {@code -Dpacekeeper.histories=N} says.
 * {@code -Dpacekeeper.seed=123} runs one alone.
 */
class AllFeaturesTest {
  private static final boolean THOROUGH = Boolean.getBoolean("pacekeeper.thorough");
  private static final long HISTORIES = Long.getLong("pacekeeper.histories", THOROUGH ? 2_000 : 4);

  /**
   * Instances of a cloned group that would move for ever: with notifications, with a batch limit.
   */
  private static final long[] FOUND_BEFORE = {744, 1742};

  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() {
    Long only = Long.getLong("pacekeeper.seed");
    if (only != null) {
      history(only).listen(System.out::println).run();
      return;
    }
    AtomicInteger migrations = new AtomicInteger();
    Invariant counting =
        (happening, world) ->
            migrations.addAndGet(happening instanceof Happening.StateReceived ? 1 : 0);
    LongStream.concat(
            LongStream.of(FOUND_BEFORE).filter(seed -> THOROUGH),
            LongStream.rangeClosed(1, HISTORIES))
        .parallel()
        .forEach(seed -> history(seed).keep(counting).run());
    assertThat(migrations).hasPositiveValue();
  }

  private static Simulation history(long seed) {
    Simulation simulation = new Simulation(seed).useAllFeatures();
    return seed % 2 == 0 ? simulation.declareAnything() : simulation;
  }
}
