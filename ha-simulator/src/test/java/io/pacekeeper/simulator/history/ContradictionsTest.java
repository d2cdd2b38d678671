package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.testkit.Simulation;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Histories in which resources are declared anyhow and decisions fail at random: 2 in the quick
 * run, 10,000 in the thorough one, and as many as {@code -Dpacekeeper.contradictions=N} says.
 * {@code -Dpacekeeper.seed=123} runs one alone.
 */
class ContradictionsTest {
  private static final boolean THOROUGH = Boolean.getBoolean("pacekeeper.thorough");
  private static final long HISTORIES =
      Long.getLong("pacekeeper.contradictions", THOROUGH ? 10_000 : 2);

  /** Histories that once found endless moves, or starts without what must start first. */
  private static final long[] FOUND_BEFORE = {
    5067, 2840, 2888, 3132, 3259, 5208, 7758, 8060, 8111, 9174, 4430, 5968, 6327, 8582
  };

  @Test
  void whateverIsDeclaredTheClusterGoesOnAndHeals() {
    Long only = Long.getLong("pacekeeper.seed");
    LongStream seeds =
        only == null
            ? LongStream.concat(
                LongStream.of(FOUND_BEFORE).filter(seed -> THOROUGH),
                LongStream.rangeClosed(1, HISTORIES))
            : LongStream.of(only);
    AtomicReference<AssertionError> failure = new AtomicReference<>();
    seeds
        .parallel()
        .filter(seed -> failure.get() == null)
        .forEach(
            seed -> {
              try {
                new Simulation(seed).declareAnything().run();
              } catch (AssertionError e) {
                failure.compareAndSet(null, e);
              }
            });
    assertThat(failure.get()).isNull();
  }
}
