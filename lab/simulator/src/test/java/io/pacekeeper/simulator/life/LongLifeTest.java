package io.pacekeeper.simulator.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.life.Model.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The store and the nodes keep no more after many changes than after the first hundred. {@code
 * -Dpacekeeper.changes=N} sets how many follow.
 *
 * <p>A change restarts a node with a new name, or adds or removes a service. No collection in the
 * store's documents or in a node's controller may become much larger.
 */
@Tag("thorough")
class LongLifeTest {
  /** Enough to fill what has a bound, such as the history. */
  private static final int FIRST = 100;

  private static final int MORE = Integer.getInteger("pacekeeper.changes", 100);

  /** Plans and recent decisions differ by a few elements with the place of each service. */
  private static final int SLACK = 30;

  private static final Release RELEASE = Release.of(Map.of(Feature.LEDGER, 0));

  /** The DC and another node, which live through it all. */
  private static final List<String> OLD = List.of("node1", "node2");

  private final Life life = new Life(1);

  @BeforeEach
  void start() {
    life.tell("a long life");
    OLD.forEach(node -> life.start(node, RELEASE));
  }

  @Test
  void restartsWithNewNamesLeaveNothingBehind() {
    life.start("pod0", RELEASE);

    assertBounded(number -> {
      String old = "pod" + (number - 1);
      if (number % 10 == 0) {
        life.crash(old, false);
      } else {
        life.leave(old);
      }
      life.start("pod" + number, RELEASE);
      life.model.ended(old, State.REPLACED);
      life.pass(Duration.ofSeconds(3));
    });
  }

  @Test
  void servicesThatAreAddedAndRemovedLeaveNothingBehind() {
    assertBounded(number -> {
      OLD.forEach(node -> life.add(node, "job" + number));
      life.pass(Duration.ofSeconds(3));
      OLD.forEach(node -> life.remove(node, "job" + number));
    });
  }

  private void assertBounded(IntConsumer change) {
    IntStream.rangeClosed(1, FIRST).forEach(change);
    Footprint first = footprint();

    IntStream.rangeClosed(FIRST + 1, FIRST + MORE).forEach(change);

    assertThat(footprint().grownSince(first, SLACK)).as("Bounded: what has grown").isEmpty();
  }

  private Footprint footprint() {
    life.rest();
    return new Footprint(
        life.cluster.store().readAll(),
        OLD.stream().map(node -> life.process(node).loop()).toList());
  }
}
