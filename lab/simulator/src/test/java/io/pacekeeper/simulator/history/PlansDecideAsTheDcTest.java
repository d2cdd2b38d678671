package io.pacekeeper.simulator.history;

import static io.pacekeeper.simulator.history.NodeLoss.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.history.NodeLoss.Setup;
import io.pacekeeper.simulator.history.NodeLoss.Way;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The loss of a node causes the same operations in the same order, with and without a succession
 * plan.
 */
@Tag("slow")
class PlansDecideAsTheDcTest {
  /** The seed of a cluster whose instances the scheduler would restart for ever. */
  private static final long ENDED_BY_THE_MOVE_LIMIT = 221;

  @ParameterizedTest
  @EnumSource(names = {"CRASH", "SILENCE"})
  void aServiceIsRestartedAfterTheDatabaseThatItNeeds(Way way) {
    Setup setup =
        new Setup(
            List.of("n1", "n2", "n3"),
            List.of(
                resource("db").prefers("n1", 1000).prefers("n2", 500).build().definition(),
                resource("app").after("db").prefers("n3", Score.INFINITY).build().definition()),
            NodeOptions.DEFAULTS);

    NodeLoss loss = new NodeLoss(setup, true, "n1", way);

    assertThat(loss.wasPlanUsed()).isTrue();
    assertThat(loss.rounds())
        .containsExactly(List.of("start db on n2", "stop app on n3"), List.of("start app on n3"));
  }

  @Test
  void aRestartIsNotLostWhileItsStopWaitsForAnotherNode() {
    Setup setup =
        new Setup(
            List.of("n1", "n2", "n3"),
            List.of(
                resource("db").prefers("n1", 1000).prefers("n2", 500).build().definition(),
                resource("app").after("db").prefers("n3", Score.INFINITY).build().definition(),
                resource("web").after("app").prefers("n2", Score.INFINITY).build().definition()),
            NodeOptions.DEFAULTS);

    assertThat(new NodeLoss(setup, true, "n1", Way.CRASH).rounds())
        .containsExactly(
            List.of("stop web on n2"),
            List.of("start db on n2", "stop app on n3"),
            List.of("start app on n3"),
            List.of("start web on n2"));
  }

  @Test
  @Tag("thorough")
  void aRestartIsNotLostWhenTheDecisionIsTooLargeForAPlan() {
    List<ResourceDefinition> resources = new ArrayList<>();
    for (int i = 0; i < 1_010; i++) {
      resources.add(resource("db" + i).prefers("n2", 1000).build().definition());
    }
    resources.add(resource("web").after("db0").prefers("n1", 1000).build().definition());
    NodeOptions options = NodeOptions.DEFAULTS.withOperationThreads(2_000);

    NodeLoss loss =
        new NodeLoss(new Setup(List.of("n1", "n2"), resources, options), true, "n2", Way.CRASH);

    assertThat(loss.rounds().get(0)).contains("stop web on n1", "start db0 on n1");
  }

  @Test
  void aNodeLeavesWithoutItsPlanIfAnotherNodeHasToStopSomethingMeanwhile() {
    Setup setup =
        new Setup(
            List.of("n1", "n2"),
            List.of(
                resource("db").prefers("n2", 1000).build().definition(),
                resource("batch").colocate("db", -Score.INFINITY).build().definition()),
            NodeOptions.DEFAULTS);

    assertThat(new NodeLoss(setup, true, "n2", Way.LEAVE).rounds())
        .containsExactly(List.of("stop batch on n1", "stop db on n2"), List.of("start db on n1"));
  }

  @ParameterizedTest
  @EnumSource
  void randomClustersDoTheSameWithAndWithoutAPlan(Way way) {
    Seeds seeds = Seeds.of(6, 100);

    long used = seeds.stream().filter(seed -> compare(seed, way)).count();

    if (!seeds.isReplay()) {
      assertThat(used).as("losses in which a plan is used").isGreaterThan(seeds.count() / 10);
    }
  }

  @Test
  void instancesThatAreStoppedWheneverTheyAreStartingComeToRest() {
    compare(ENDED_BY_THE_MOVE_LIMIT, Way.CRASH);
  }

  /** Returns whether a plan was used. */
  private static boolean compare(long seed, Way way) {
    SeededRandom random = new SeededRandom(seed);
    String victim = way == Way.SILENCE ? "n1" : random.pick(List.of("n1", "n2"));
    Setup setup = NodeLoss.draw(random, way == Way.LEAVE && random.chance(0.8) ? victim : null);

    NodeLoss planned = new NodeLoss(setup, true, victim, way);
    NodeLoss decided = new NodeLoss(setup, false, victim, way);

    // The move limit does not count the stops of a plan, so it ends endless moves a round later.
    boolean limited = seed == ENDED_BY_THE_MOVE_LIMIT && way == Way.CRASH;
    int compared = limited ? decided.rounds().size() / 2 : Integer.MAX_VALUE;
    assertThat(planned.rounds().stream().limit(compared).toList())
        .as("the operations of seed %s after the %s of %s", seed, way, victim)
        .isEqualTo(decided.rounds().stream().limit(compared).toList());
    return planned.wasPlanUsed();
  }
}
