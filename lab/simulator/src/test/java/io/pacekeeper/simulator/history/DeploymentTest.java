package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A healthy cluster is joined by nodes whose applications declare anything, however absurd, while
 * deciding fails at random. No node ends, no healthy service stops, and the cluster still heals.
 */
@Tag("slow")
class DeploymentTest {
  private static final List<String> HEALTHY = List.of("healthy1", "healthy2", "healthy3");

  /** Nothing of what is healthy ends while there are no faults. */
  private static final class NothingHealthyEnds implements Invariant {
    private boolean over;

    @Override
    public void check(Happening happening, World world) {
      boolean ends =
          happening instanceof Happening.ProcessEnded
              || (happening instanceof Happening.OperationBegan began
                  && began.operation() == Operation.STOP
                  && HEALTHY.contains(began.resource()));
      if (ends && !over) {
        throw new AssertionError(happening.describe());
      }
    }
  }

  @Test
  void nothingThatIsDeployedHarmsAnythingElse() {
    Seeds.of(10, 500).stream().parallel().forEach(DeploymentTest::deploy);
  }

  private static void deploy(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster = new SimulatedCluster(options(), random);
    NothingHealthyEnds invariant = new NothingHealthyEnds();
    cluster.history().keep(invariant);
    try {
      cluster.configure();
      for (String node : List.of("node1", "node2", "node3")) {
        cluster.node(node).start();
      }
      awaitHealthy(cluster);
      cluster.scheduler().fail(random.pick(List.of(0.0, 0.0, 0.3, 0.9)));
      for (String node : List.of("node4", "node5")) {
        cluster.deploy(node, anything(random, node));
        cluster.node(node).start();
        cluster.runFor(Duration.ofSeconds(10));
      }
      invariant.over = true;
      cluster.node(home(cluster)).kill();
      cluster.runFor(Duration.ofSeconds(5));
      cluster.scheduler().fail(0);
      awaitHealthy(cluster);
    } catch (RuntimeException | Error e) {
      throw new AssertionError(
          "seed " + seed + ": " + e + "\n" + String.join("\n", cluster.history().tail()), e);
    }
  }

  private static SimulationOptions options() {
    return SimulationOptions.USUAL.with(
        5,
        new SimulatedResources(
            3,
            HEALTHY.stream()
                .map(id -> SimulatedResources.resource(id).build().definition())
                .toList()));
  }

  /** Draws declarations; those of the second node name each other and those of the first. */
  private static List<ResourceDefinition> anything(SeededRandom random, String node) {
    return SimulatedResources.drawAnything(random, List.of("node1", "node2", "node3", node));
  }

  private static void awaitHealthy(SimulatedCluster cluster) {
    assertThat(
            cluster.runUntil(
                Duration.ofSeconds(60),
                () -> HEALTHY.stream().allMatch(id -> homes(cluster, id).size() == 1)))
        .as("every healthy service runs once")
        .isTrue();
  }

  private static List<String> homes(SimulatedCluster cluster, String resource) {
    return cluster.processes().stream()
        .filter(process -> process.operations().active().containsKey(resource))
        .map(process -> cluster.nodeOf(process.name()))
        .toList();
  }

  private static String home(SimulatedCluster cluster) {
    return homes(cluster, HEALTHY.get(0)).get(0);
  }
}
