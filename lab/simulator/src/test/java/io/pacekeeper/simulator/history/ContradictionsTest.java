package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories in which resources are declared in circles and with absurd numbers, while decisions
 * fail at random.
 */
@Tag("slow")
class ContradictionsTest {
  /** Histories that once found endless moves, or starts without what must start first. */
  private static final long[] FOUND_BEFORE = {
    5067, 2840, 2888, 3132, 3259, 5208, 7758, 8060, 8111, 9174, 4430, 5968, 6327, 8582
  };

  @Test
  void whateverIsDeclaredTheClusterGoesOnAndHeals() {
    run(Seeds.of(2, 200).stream());
  }

  @Test
  void theClusterGoesOnAndHealsInTheHistoriesThatOnceFoundFaults() {
    run(LongStream.of(FOUND_BEFORE));
  }

  private static void run(LongStream seeds) {
    AtomicReference<AssertionError> failure = new AtomicReference<>();
    seeds
        .parallel()
        .filter(seed -> failure.get() == null)
        .forEach(seed -> {
          try {
            new Simulation(seed).declareAnything().run();
          } catch (AssertionError e) {
            failure.compareAndSet(null, e);
          }
        });
    assertThat(failure.get()).isNull();
  }
}
