package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Set;

/** Peers for evidence nodes on the loopback address. */
final class PeerPorts {
  private PeerPorts() {}

  /** Returns the option that gives a node a free peer port. */
  static String option() throws IOException {
    return "--peer-port " + free();
  }

  static int free() throws IOException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Returns the nodes that the lease of a node lists. */
  static Set<String> witnesses(ClusterClient client, String node) {
    return client
        .view()
        .document(DocumentKey.lease(node), LeaseDocument.class)
        .witnesses()
        .listed()
        .keySet();
  }

  /** Waits until each of these nodes lists just the others. */
  static void awaitWitnesses(EvidenceCluster cluster, Collection<String> nodes) {
    try (ZooKeeperClusterClient client = cluster.client()) {
      for (String node : nodes) {
        EvidenceCluster.patiently()
            .untilAsserted(() ->
                assertThat(witnesses(client, node))
                    .as("the witnesses of %s", node)
                    .containsExactlyInAnyOrderElementsOf(
                        nodes.stream().filter(other -> !other.equals(node)).toList()));
      }
    }
  }
}
