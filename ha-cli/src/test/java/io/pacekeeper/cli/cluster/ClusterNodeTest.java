package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code pk cluster node add} and {@code delete}. */
@Tag("slow")
class ClusterNodeTest extends ClusterFixture {
  @Test
  void aDeletedNodeLeavesOnlyItsLeaseAndCanBeAddedAgain() {
    started("node1", "node2", "node3");
    assertThat(pk("cluster", "stop", "node2").status()).isEqualTo(ExitStatus.DONE);
    PkCall deleted = pk("cluster", "node", "delete", "node2");
    assertThat(deleted.err()).isEmpty();
    assertThat(deleted.out()).startsWith("node2: already stopped\nnode2: deleted\n");
    assertThat(kinds("node2"))
        .as("what is left of it: its lease, and the JVM that waits")
        .isSubsetOf(Kind.LEASE, Kind.HOST, Kind.ELECTED)
        .contains(Kind.LEASE);
    assertThat(config().nodes()).containsOnlyKeys("node1", "node3");
    await()
        .atMost(TIMEOUT)
        .until(() -> pk("cluster", "status").out().contains("Waiting JVM: node2 ("));
    assertRefused(
        pk("cluster", "start", "node2"),
        "unknown node node2; known nodes: node1, node3; a JVM of node2 is waiting: add"
            + " the node with pk cluster node add node2");

    PkCall added = pk("cluster", "node", "add", "node2", "--enable", "--start");
    assertThat(added.err()).isEmpty();
    assertThat(added.out())
        .startsWith("node2: added (host ")
        .endsWith(", enabled\nnode2: started\n");
    assertRefused(
        pk("cluster", "node", "add", "node2"),
        "node2 is already a node of the cluster; to make its JVM join, run pk cluster start node2");

    assertThat(pk("cluster", "node", "delete", "node1", "--force").out())
        .startsWith("node1: stopping\nnode1: stopped\nnode1: deleted\n");
    assertThat(active("ledger")).isNotEqualTo("node1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeIsRemovedAndAddedWithTheFlagsOfPcs(boolean closed) {
    if (closed) {
      started("node1", "node2");
    } else {
      joined("node1", "node2");
    }

    assertThat(pk("cluster", "node", "remove", "node1").out())
        .startsWith("node1: stopping\nnode1: stopped\nnode1: deleted\n");
    awaitStarted("ledger", "node2");
    awaitWaiting("node1");
    await().atMost(TIMEOUT).until(() -> pk("status").out().contains("Health: healthy"));

    PkCall added = pk("cluster", "node", "add", "node1", "--start", "--wait", "--enable");
    assertThat(added.err()).isEmpty();
    assertThat(added.out()).endsWith(", enabled\nnode1: started\n");
    assertThat(config().nodes() != null).isEqualTo(closed);
  }

  @Test
  void aNodeThatHasJoinedAnOpenClusterByItselfCanBeAdded() {
    joined("node1");
    pk("cluster", "disable", "node1");

    PkCall added = pk("cluster", "node", "add", "node1", "--start", "--enable");

    assertThat(added.err()).isEmpty();
    assertThat(config().participation("node1").enabled()).isTrue();
    assertThat(active("ledger")).isEqualTo("node1");
  }

  @Test
  void theLastNodeOfAnOpenClusterIsNotStopped() {
    joined("node1");

    assertRefused(
        pk("cluster", "node", "remove", "node1"),
        "node1 is the last node of the cluster; to delete the cluster, run pk cluster destroy");
  }

  @Test
  void aRemovalDropsWhatWasKeptForRemovedJvmsThatHaveEnded() {
    started("node1", "node2", "node3");
    pk("cluster", "node", "remove", "node2");
    nodes.get(1).close();
    await().atMost(TIMEOUT).until(() -> stored(DocumentKey.host("node2")) == null);

    pk("cluster", "node", "remove", "node3");

    assertThat(config().participation()).containsOnlyKeys("node1", "node3");
    assertThat(config().nodes()).containsOnlyKeys("node1");
  }

  @Test
  @Tag("thorough")
  void anUncleanNodeIsDeletedOnlyByForce() {
    started("node1", "node2");
    LeaseDocument held =
        new LeaseDocument(
            LeaseDocument.State.HELD, "a-life", Duration.ofSeconds(40), Duration.ofSeconds(4));
    try (ZooKeeperClusterClient client = client()) {
      client.write(Transaction.of(new Transaction.Create(DocumentKey.lease("node3"), held)));
      SortedMap<String, Integer> three = new TreeMap<>(config().nodes());
      three.put("node3", 3);
      client.change(DocumentKey.CONFIG, ConfigDocument.EMPTY, config -> config.withNodes(three));
    }
    assertRefused(
        pk("cluster", "node", "delete", "node3"),
        "node3 is unclean: its resources may still be active, and could run twice; wait until it is"
            + " fenced, or check that its JVM is gone or its host is off and use --force");
    assertThat(config().nodes()).containsKey("node3");

    PkCall forced = pk("cluster", "node", "delete", "node3", "--force");
    assertThat(forced.err()).isEmpty();
    assertThat(forced.out())
        .contains(
            "node3: unclean; checking for 10500ms whether it renews its lease",
            "node3: confirmed dead by hand, incarnation a-life",
            "node3: deleted");
    assertThat(lease("node3").state()).isEqualTo(LeaseDocument.State.DEAD);
    assertThat(config().nodes()).doesNotContainKey("node3");
  }
}
