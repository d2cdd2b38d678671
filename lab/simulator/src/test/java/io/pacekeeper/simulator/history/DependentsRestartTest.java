package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Services that start after each other, spread over the nodes of random clusters. */
@Tag("slow")
class DependentsRestartTest {
  private static final Seeds SEEDS = Seeds.of(5, 300);

  private final ListMultimap<String, String> needs =
      MultimapBuilder.treeKeys().arrayListValues().build();

  /** When the newest start of each service began and ended. */
  private final Map<String, Long> began = new HashMap<>();

  private final Map<String, Long> ended = new HashMap<>();
  private final Set<String> active = new HashSet<>();
  private final List<String> startedAlone = new ArrayList<>();

  private final List<String> stoppedEarly = new ArrayList<>();

  static LongStream seeds() {
    return SEEDS.stream();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void afterCrashesAndFailuresEachServiceIsYoungerThanWhatItNeeds(long seed) {
    SimulatedCluster cluster = restingCluster(seed);
    SeededRandom random = cluster.random();

    cluster
        .behaviour()
        .misbehave(random.pick(List.of(0.0, 0.1)), 0, random.pick(List.of(0.0, 0.3)));
    for (int i = random.below(3); i >= 0; i--) {
      random.pick(cluster.nodes()).kill();
      cluster.runFor(Duration.ofNanos(random.logBetween(10_000_000, 2_000_000_000)));
    }
    cluster.behaviour().behave();
    comeToRest(cluster);

    needs.forEach((service, needed) ->
        assertThat(began.get(service))
            .as("the start of %s, which needs %s", service, needed)
            .isGreaterThanOrEqualTo(ended.get(needed)));
  }

  /** The node of s2 drops the restart of s2, and halts just after the DC has ordered s3. */
  @Test
  void aServiceWhoseRestartWasDroppedCountsAsRunning() {
    afterCrashesAndFailuresEachServiceIsYoungerThanWhatItNeeds(17988835210223L);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void afterAnOutageOfTheStoreNothingStartsBeforeWhatItNeeds(long seed) {
    SimulatedCluster cluster = restingCluster(seed);

    cluster.loseQuorum();
    cluster.runFor(cluster.options().lease().length());
    cluster.runFor(Duration.ofMillis(cluster.random().between(0, 2_000)));
    assertThat(active).isEmpty();
    cluster.regainQuorum();
    comeToRest(cluster);

    assertThat(startedAlone).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void movesThatOvertakeEachOtherKeepTheOrderOfStartsAndStops(long seed) {
    SimulatedCluster cluster = restingCluster(seed);
    SeededRandom random = cluster.random();

    for (int i = 0; i < 30; i++) {
      boolean standby = random.chance(0.4);
      assertThat(cluster.administrator().standby(random.pick(cluster.nodes()).name(), standby))
          .isTrue();
      cluster.runFor(Duration.ofNanos(random.logBetween(1_000_000, 200_000_000)));
    }
    cluster.nodes().forEach(node -> cluster.administrator().standby(node.name(), false));
    comeToRest(cluster);

    assertThat(startedAlone).isEmpty();
    assertThat(stoppedEarly).isEmpty();
  }

  private SimulatedCluster restingCluster(long seed) {
    SeededRandom random = new SeededRandom(seed);
    List<ResourceDefinition> services = new ArrayList<>();
    for (int i = 0, count = 3 + random.below(3); i < count; i++) {
      Resource.Builder service =
          SimulatedResources.resource("s" + i)
              .prefers("node" + (1 + random.below(4)), 100)
              .stickiness(1_000); // A move back would restart everything in order.
      for (int first = 0; first < i; first++) {
        if (random.chance(first == i - 1 ? 0.7 : 0.2)) {
          service.after("s" + first);
          needs.put("s" + i, "s" + first);
        }
      }
      services.add(service.build().definition());
    }
    SimulatedCluster cluster =
        new SimulatedCluster(
            SimulationOptions.small(random).with(4, new SimulatedResources(0, services)), random);
    cluster.history().keep(this::note);
    if (SEEDS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
    cluster.configure();
    cluster.startAll();
    comeToRest(cluster);
    return cluster;
  }

  private static void comeToRest(SimulatedCluster cluster) {
    Duration rest = Duration.ofSeconds(2);
    cluster.runFor(rest);
    cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(rest) == null);
    assertThat(cluster.unrest(rest)).isNull();
  }

  private void note(Happening happening, World world) {
    if (happening instanceof Happening.OperationBegan operation) {
      String service = operation.resource();
      if (operation.operation() == Operation.STOP) {
        active.remove(service);
        if (active.stream().anyMatch(other -> needs.containsEntry(other, service))) {
          stoppedEarly.add(service);
        }
      } else if (operation.operation() == Operation.START) {
        began.put(service, world.nanos());
        if (!active.containsAll(needs.get(service))) {
          startedAlone.add(service);
        }
      }
    } else if (happening instanceof Happening.OperationEnded operation
        && operation.operation() == Operation.START) {
      ended.put(operation.resource(), world.nanos());
      active.add(operation.resource());
    }
  }
}
