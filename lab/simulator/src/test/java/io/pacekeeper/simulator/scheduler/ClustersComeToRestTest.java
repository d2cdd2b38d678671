package io.pacekeeper.simulator.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.whatif.ClusterSimulation;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever happens to a cluster, carrying out a decision and deciding again soon ends with nothing
 * to do, and no guard against endless moves keeps anything stopped. Each random cluster goes
 * through several changes.
 */
@Tag("slow")
class ClustersComeToRestTest {
  private static final Seeds CLUSTERS = Seeds.of(100, 2_000);

  /** Clusters that need a guard which few others do, or whose actions form a circle. */
  private static final long[] FOUND_BEFORE = {
    4195, 4294, 10703, 12897, 13833, 21618, 21856, 30179, 44495, 69371
  };

  /** After so many decisions a cluster is taken not to come to rest. */
  private static final int MAX_DECISIONS = 6;

  /** How often something happens to a cluster. */
  private static final int CHANGES = 3;

  @Test
  void everyClusterComesToRestWhateverHappensToIt() {
    assertRest(CLUSTERS, RandomCluster::sound);
  }

  @Test
  void aClusterWhoseDeclarationsContradictEachOtherComesToRest() {
    assertRest(CLUSTERS.oneIn(4), RandomCluster::any);
  }

  @Test
  void aClusterWithTicketsAndEveryKindOfGroupComesToRest() {
    assertRest(CLUSTERS.oneIn(4), RandomCluster::withAllFeatures);
  }

  @Test
  void aClusterInWhichEverythingHasReachedTheLimitOfMovesComesToRest() {
    assertRest(CLUSTERS.oneIn(10), RandomCluster::restless);
  }

  private static void assertRest(Seeds clusters, LongFunction<RandomCluster> draw) {
    LongStream seeds =
        clusters.isReplay()
            ? clusters.stream()
            : LongStream.concat(LongStream.of(FOUND_BEFORE), clusters.stream());

    assertThat(
            seeds
                .parallel()
                .mapToObj(seed -> live(seed, draw.apply(seed)))
                .flatMap(Optional::stream))
        .isEmpty();
  }

  /** Returns a description of the cluster if it does not come to rest, or rests with too little. */
  private static Optional<String> live(long seed, RandomCluster cluster) {
    for (int change = 0; change <= CHANGES; change++) {
      Cib before = cluster.cib();
      if (!comesToRest(seed, cluster)) {
        return Optional.of(describe(seed, "does not come to rest", before));
      }
      Set<String> keptDown = keptDown(cluster.cib());
      if (!keptDown.isEmpty()) {
        return Optional.of(describe(seed, "runs too little of " + keptDown, cluster.cib()));
      }
      cluster.happen();
      cluster.carryOutSome(cluster.decide());
      cluster.happen();
    }
    return Optional.empty();
  }

  /**
   * Returns what the engine alone would run more of, in a cluster at rest. That does not count if
   * another resource has to make way: the guard may leave that one where it runs.
   */
  private static Set<String> keptDown(Cib cib) {
    Map<String, Integer> gains = new TreeMap<>();
    for (Transition.Action action : Scheduler.scheduleUnguarded(cib, RandomCluster.NOW).actions()) {
      if (action instanceof ResourceAction it) {
        gains.merge(InstanceName.resource(it.resource()), it.activates() ? 1 : -1, Integer::sum);
      }
    }
    return gains.values().stream().allMatch(gain -> gain > 0) ? gains.keySet() : Set.of();
  }

  private static boolean comesToRest(long seed, RandomCluster cluster) {
    Set<String> restartedUnpromoted = Set.of();
    for (int i = 0; i < MAX_DECISIONS; i++) {
      Transition transition = cluster.decide();
      assertThat(transition)
          .as("seed %s, with every resource placed by the engine", seed)
          .isEqualTo(Scheduler.inspect(cluster.cib(), RandomCluster.NOW).transition());
      if (transition.actions().isEmpty()) {
        return true;
      }
      Set<String> promoted = places(transition, Operation.PROMOTE);
      assertThat(Sets.intersection(restartedUnpromoted, promoted))
          .as("seed %s, promoted one decision after its restart", seed)
          .isEmpty();
      restartedUnpromoted =
          promoted.isEmpty()
              ? Sets.intersection(
                  places(transition, Operation.DEMOTE), places(transition, Operation.START))
              : Set.of();
      cluster.carryOut(transition);
    }
    return false;
  }

  private static Set<String> places(Transition transition, Operation operation) {
    Set<String> places = new HashSet<>();
    for (Transition.Action action : transition.actions()) {
      if (action instanceof ResourceAction it && it.operation() == operation) {
        places.add(it.resource() + " on " + it.node());
      }
    }
    return places;
  }

  private static String describe(long seed, String fault, Cib cib) {
    String resources =
        cib.resources().values().stream().map(Object::toString).collect(Collectors.joining("\n"));
    String text = ClusterSimulation.of(cib, List.of(), RandomCluster.NOW).summary();
    return "seed %s %s:%n%s%n%s".formatted(seed, fault, resources, text);
  }
}
