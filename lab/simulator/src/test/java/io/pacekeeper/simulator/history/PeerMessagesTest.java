package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages between the peers of a cluster at rest. */
class PeerMessagesTest {
  private static final Duration LEASE = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  @Tag("slow")
  void theyGrowLinearlyWithTheNodes(int nodes) {
    SimulatedCluster cluster =
        new SimulatedCluster(
            SimulationOptions.USUAL.with(nodes, SimulatedResources.plain(1)), new SeededRandom(1));
    for (SimulatedNode node : cluster.nodes()) {
      cluster.setLease(node.name(), LeaseOptions.ofLength(LEASE));
      cluster.peers().turnOn(node.name(), PeerEndpoint.DEFAULT_LIMIT);
    }
    cluster.configure();
    cluster.startAll();
    assertThat(
            cluster.runUntil(
                Duration.ofSeconds(30), () -> cluster.unrest(Duration.ofSeconds(1)) == null))
        .isTrue();
    long before = cluster.peers().messages();

    cluster.runFor(LEASE);

    long messages = cluster.peers().messages() - before;
    System.out.println(nodes + " nodes send " + messages + " messages in one lease");
    // 16 rounds with three witnesses, who ask only the other two. Each request has an answer.
    long expected = 16L * 2 * (3L * nodes - 3);
    assertThat(messages).isBetween(expected * 95 / 100, expected * 105 / 100);
  }
}
