package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.processes.EvidenceCluster.Shape;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Real JVMs with peers and a lease of 3 s.
 *
 * <p>One test turns peers on and off in rolling restarts, and one stops ZooKeeper for a whole
 * outage limit of {@code pacekeeper.minutes}. Another causes no fault, and fails if a service
 * stops.
 */
@Tag("thorough")
@Isolated
@ExtendWith(NodeOutputs.class)
class PeerClusterTest {
  private static final Shape SHAPE =
      new Shape(
          6,
          Duration.ofSeconds(3),
          Duration.ofSeconds(30),
          Duration.ofSeconds(10),
          Companion.REQUIRED);
  private static final List<String> NODES = List.of("node1", "node2", "node3");

  /** Nothing moves unless its node ends. */
  private static final String STICKY = "--stickiness 1000";

  @TempDir Path folder;

  @Test
  void withoutAFaultNoServiceStops() throws Exception {
    Duration time = Duration.ofMinutes(Integer.getInteger("pacekeeper.minutes", 1));
    try (EvidenceCluster cluster = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      for (String node : NODES) {
        cluster.joinWith(node, PeerPorts.option().split(" "));
      }
      PeerPorts.awaitWitnesses(cluster, NODES);
      cluster.awaitSpread();

      assertNothingStops(cluster, time);

      long onPromises = 0;
      for (String node : NODES) {
        onPromises +=
            cluster
                .output(node)
                .lines()
                .filter(line -> line.contains("runs on the promises of"))
                .count();
      }
      LongMode.result(
          "peers minutes=%d stops=0 times_on_promises=%d", time.toMinutes(), onPromises);
    }
  }

  @Test
  void anOutageStopsNothingUntilItsLimit() throws Exception {
    Duration limit = Duration.ofMinutes(Integer.getInteger("pacekeeper.minutes", 1));
    try (EvidenceCluster cluster = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      for (String node : NODES) {
        cluster.joinWith(
            node, (PeerPorts.option() + " --outage-limit " + limit.toSeconds() + "s").split(" "));
      }
      PeerPorts.awaitWitnesses(cluster, NODES);
      cluster.awaitSpread();

      cluster.zooKeeper().stop();
      assertNothingStops(cluster, limit.minus(SHAPE.lease().multipliedBy(2)));
      EvidenceCluster.pass(SHAPE.lease().multipliedBy(2));
      assertThat(active(cluster)).as("active after the limit").isEmpty();

      cluster.zooKeeper().start();
      cluster.awaitEverythingActiveOnce();
      cluster.assertAllAlive();
      assertThat(cluster.check().violations()).isEmpty();
    }
  }

  @Test
  void aWatchingStatusShowsNewWitnesses() throws Exception {
    try (EvidenceCluster cluster = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      cluster.joinWith("node1", PeerPorts.option().split(" "));
      try (ZooKeeperClusterClient client = cluster.client();
          ClusterFollower follower = client.follower()) {
        assertThat(follower.next().status().toText()).contains("node1").doesNotContain("witnessed");

        cluster.joinWith("node2", PeerPorts.option().split(" "));

        EvidenceCluster.patiently()
            .untilAsserted(() ->
                assertThat(follower.next().status().toText())
                    .contains("witnessed by node1", "witnessed by node2"));
      }
    }
  }

  @Test
  void rollingRestartsTurnPeersOnAndOff() throws Exception {
    try (EvidenceCluster cluster = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      for (String node : NODES) {
        cluster.joinWith(node, STICKY.split(" "));
      }
      cluster.awaitEverythingActiveOnce();

      for (String node : NODES) {
        restart(cluster, node, STICKY + " " + PeerPorts.option());
      }
      PeerPorts.awaitWitnesses(cluster, NODES);
      cluster.zooKeeper().stop();
      assertNothingStops(cluster, SHAPE.lease().multipliedBy(3));
      cluster.zooKeeper().start();
      assertNothingStops(cluster, SHAPE.lease().multipliedBy(2));

      for (int i = 0; i < NODES.size(); i++) {
        restart(cluster, NODES.get(i), STICKY);
        PeerPorts.awaitWitnesses(cluster, NODES.subList(i + 1, NODES.size()));
      }
      cluster.zooKeeper().stop();
      EvidenceCluster.pass(SHAPE.lease());
      assertThat(active(cluster)).as("active without peers and ZooKeeper").isEmpty();
      cluster.zooKeeper().start();
      cluster.awaitEverythingActiveOnce();
      cluster.assertAllAlive();
      assertThat(cluster.check().violations()).isEmpty();
    }
  }

  /** Restarts a node. That must not touch the services of the others. */
  private static void restart(EvidenceCluster cluster, String node, String options)
      throws Exception {
    List<Activation> before = active(cluster);
    cluster.leave(node, Duration.ofMinutes(1));
    cluster.awaitEverythingActiveOnce();
    cluster.joinWith(node, options.split(" "));
    assertNothingStops(cluster, SHAPE.leaseAndMargin());
    List<Activation> after = active(cluster);
    assertThat(before).filteredOn(one -> !one.node().equals(node)).isSubsetOf(after);
  }

  private static void assertNothingStops(EvidenceCluster cluster, Duration time)
      throws IOException {
    List<Activation> before = active(cluster);
    assertThat(before).hasSize(SHAPE.resources());
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      EvidenceCluster.pass(Duration.ofSeconds(1));
      cluster.assertAllAlive();
      assertThat(active(cluster)).isEqualTo(before);
    }
  }

  private static List<Activation> active(EvidenceCluster cluster) throws IOException {
    return cluster.check().activations().stream().filter(one -> !one.hasEnded()).toList();
  }
}
