package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code pk cluster setup}, and what all commands of {@code pk cluster} refuse. */
class ClusterSetupTest extends ClusterFixture {
  @Test
  void aSetupIsOverWhenANodeHasJoinedEvenIfNoDcIsElectedYet() {
    assertThat(pk("cluster", "setup", "shop", "node1").err()).isEmpty();
    try (ZooKeeperClusterClient client = client()) {
      MemberDocument member =
          new MemberDocument(
              "run", "host", 2, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>());
      client.write(Transaction.of(new Transaction.Create(DocumentKey.member("node1"), member)));

      assertRefused(
          pk("cluster", "setup", "shop", "node1"),
          "cluster shop already exists, with node1; to start it, run pk cluster start --all");
    }
  }

  @Test
  @Tag("slow")
  void aTakenNameIsRefusedAndAnInterruptedSetupContinues() {
    assertThat(pk("cluster", "setup", "shop", "node1", "node2").out())
        .isEqualTo(
            """
            node1: its JVM is not running yet
            node2: its JVM is not running yet
            Cluster shop has been set up.
            """);
    List<Stored> before = documents();
    assertRefused(
        pk("cluster", "setup", "shop", "node1", "node3"),
        "cluster shop already exists, with node1, node2; choose another name, or add a node with pk cluster node add NODE");
    assertThat(documents()).isEqualTo(before);
    assertThat(pk("cluster", "setup", "shop", "node1", "node2").out())
        .endsWith("Cluster shop was already set up, and no node has joined yet.\n");

    PkCall start = pk("cluster", "start", "node1");
    assertThat(start.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(start.err())
        .isEqualTo(
            "pk: node1 has no running JVM; start the application there, pk cannot do that\n");
    start("node1", "node2");
    awaitWaiting("node1", "node2");
    assertThat(pk("cluster", "setup", "shop", "node1", "node2", "--enable", "--start").out())
        .contains("no node has joined yet.\n", "node1: started\n", "node2: started\n");
    assertRefused(
        pk("cluster", "setup", "shop", "node1", "node2"),
        "cluster shop already exists, with node1, node2; to start it, run pk cluster start --all");
    assertThat(config().participation("node1").enabled()).isTrue();
  }

  @Test
  @Tag("slow")
  void aNodeThatWasNotAddedCannotJoin() {
    started("node1");
    HaNode stranger = builder("node9").build();
    nodes.add(stranger);
    List<String> told = new java.util.concurrent.CopyOnWriteArrayList<>();
    stranger.addListener(event -> told.add(event.describe()));
    stranger.start();
    await()
        .atMost(TIMEOUT)
        .until(() ->
            told.contains(
                "node9 cannot join: it is not one of the cluster's nodes (node1): add it with"
                    + " pk cluster node add node9"));
    assertThat(stored(DocumentKey.lease("node9"))).isNull();
    await().atMost(TIMEOUT).until(() -> stored(DocumentKey.host("node9")) != null);
  }

  @Test
  void anInvalidCommandChangesNothing() {
    assertRefused(pk("cluster", "setup", "shop", "node1", "node1"), "node node1 is named twice");
    assertRefused(
        pk("cluster", "setup", "shop", "node 1"),
        "the name of a node has 1 to 128 letters, digits, dots, dashes and underscores, and begins"
            + " with a letter or a digit, but it is 'node 1'");
    assertThat(pk("cluster", "setup", "shop").status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertThat(pk("cluster").err())
        .startsWith("pk: missing command, one of: setup, import, start, ");
    PkCall none = pk("cluster", "start", "--all");
    assertThat(none.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(none.err()).startsWith("pk: unknown cluster shop ").hasLineCount(1);

    pk("cluster", "setup", "shop", "node1");
    List<Stored> before = documents();
    assertRefused(
        pk("cluster", "start", "node1", "node7"), "unknown node node7; known nodes: node1");
    assertRefused(pk("cluster", "stop", "node7"), "unknown node node7; known nodes: node1");
    assertRefused(pk("cluster", "enable", "node7"), "unknown node node7; known nodes: node1");
    assertRefused(
        pk("cluster", "node", "delete", "node7"), "unknown node node7; known nodes: node1");
    assertRefused(
        pk("cluster", "node", "delete", "node1"),
        "node1 is the last node of the cluster; to delete the cluster, run pk cluster destroy");
    assertThat(pk("cluster", "start").err())
        .isEqualTo("pk: name one or more nodes, or use --all; see pk cluster start --help\n");
    assertThat(pk("cluster", "stop", "node1", "--all").status())
        .isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertRefused(
        pk("cluster", "stop", "node1", "--wait", "soon"),
        "invalid duration 'soon' for --wait: write it like 500ms, 20s, 5m, 2h or 7d");
    assertThat(documents()).isEqualTo(before);
  }
}
