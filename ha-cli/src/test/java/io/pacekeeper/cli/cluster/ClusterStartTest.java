package io.pacekeeper.cli.cluster;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code pk cluster start, stop, enable} and {@code disable}. */
class ClusterStartTest extends ClusterFixture {
  @Test
  void aJvmThatIsTooOldIsNotShownAsJoining() {
    pk("cluster", "setup", "shop", "node1", "--enable");
    HostDocument old = new HostDocument("p", "host1", 7, "0.4.0", 10, Instant.EPOCH, "is too old");
    try (ClusterClient client = client()) {
      client.write(Transaction.of(new Transaction.Create(DocumentKey.host("node1"), old)));

      assertThat(pk("cluster", "status").out()).contains("node1: is too old, enabled");
    }
  }

  @Test
  void theFirstNodeOfAClosedClusterWaitsForTheOthersWithoutAWarning() {
    pk("cluster", "setup", "shop", "node1", "node2", "--enable");
    List<ClusterEvent> events = new CopyOnWriteArrayList<>();

    try (HaNode node =
        builder("node1").startupDelay(Duration.ofSeconds(3)).listener(events::add).join()) {
      awaitStarted("ledger", node.name());
    }

    assertThat(events).noneMatch(event -> event.describe().contains("differently"));
  }

  @Test
  void theFirstNodeCanChangeItsNewClusterAtOnce() {
    try (HaNode node = builder("node1").awaitSetup(false).join()) {
      node.admin().setProperty("batch-limit", "7").apply();

      assertThat(config().options().transition().batchLimit()).isEqualTo(7);
    }
  }

  @Test
  void theStatusBeginsWithTheDcTheQuorumAndTheNodesByState() {
    started("node1", "node2", "node3");
    pk("node", "standby", "node2");
    pk("cluster", "stop", "node3");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(pk("cluster", "status").out())
                .startsWith("Cluster name: shop\nCluster Summary:\n  * Stack: ZooKeeper\n")
                .containsPattern("Current DC: node[12] \\(.*\\) - partition with quorum\n")
                .contains(
                    """
                    Node List:
                      * Online: [ node1 ]
                      * Standby: [ node2 ]
                      * Offline: [ node3 ]

                    Closed: 3 nodes.\
                    """)
                .doesNotContain("Resources"));
  }

  @Test
  void theStatusExplainsADisabledNodeAndHowToEnableIt() {
    started("node1", "node2");
    String status = pk("cluster", "status").out();
    assertThat(status)
        .contains("node1: takes part, disabled", "does not join by itself when its JVM starts");

    assertDone(pk(advised("pk cluster enable", status)), "node1: enabled", "node2: enabled");

    assertThat(pk("cluster", "status").out()).doesNotContain("disabled");
  }

  @Test
  void aClusterIsSetUpStartedStoppedAndStartedAgain() {
    start("node1", "node2");
    awaitWaiting("node1", "node2");

    PkCall setup = pk("cluster", "setup", "shop", "node1", "node2");
    assertThat(setup.err()).isEmpty();
    assertThat(setup.out())
        .contains("node1: waits (host ", "node2: waits (host ")
        .endsWith("Cluster shop has been set up.\n");
    assertThat(pk("cluster", "status").out())
        .contains("  * Current DC: NONE\n", "\nClosed: 2 nodes. Feature set: 12.\n")
        .doesNotContain("with quorum", "Online")
        .contains("  * node1: waits, disabled (host ");

    assertDone(
        pk("cluster", "start", "--all"),
        "node1: starting",
        "node2: starting",
        "node1: started",
        "node2: started");
    awaitStarted("ledger", "node1");
    assertDone(pk("cluster", "start", "node1"), "node1: already started");

    String life = lease("node1").incarnation();
    assertDone(pk("cluster", "stop", "node1"), "node1: stopping", "node1: stopped");
    assertThat(lease("node1").state()).isEqualTo(LeaseDocument.State.RELEASED);
    assertThat(lease("node1").incarnation()).isEqualTo(life);
    assertThat(stored(DocumentKey.member("node1"))).isNull();
    awaitStarted("ledger", "node2");
    assertDone(pk("cluster", "stop", "node1"), "node1: already stopped");
    assertThat(pk("cluster", "status").out()).contains("  * node1: was stopped by ");

    assertDone(pk("cluster", "start", "node1"), "node1: starting", "node1: started");
    assertThat(lease("node1").incarnation()).isNotEqualTo(life);
    awaitStarted("ledger", "node1");
  }

  @Test
  @Tag("thorough")
  void aDisabledNodeWaitsWhenItsJvmStarts() {
    started("node1", "node2");
    assertDone(pk("cluster", "enable", "node1"), "node1: enabled");
    assertDone(pk("cluster", "enable", "node1"), "node1: already enabled");
    assertThat(pk("cluster", "status").out())
        .contains("  * node1: takes part, enabled", "  * node2: takes part, disabled");
    String life = lease("node2").incarnation();
    assertDone(pk("cluster", "enable", "--all"), "node1: already enabled", "node2: enabled");
    assertDone(pk("cluster", "disable", "node2"), "node2: disabled");
    nodes.get(0).close();
    nodes.get(1).close();
    nodes.clear();
    start("node1", "node2");
    await()
        .atMost(TIMEOUT)
        .until(() ->
            pk("cluster", "status").out().contains("  * node1: takes part, enabled")
                && pk("cluster", "status").out().contains("  * node2: waits, disabled"));
    assertThat(lease("node2").incarnation()).isEqualTo(life);
    assertThat(lease("node2").state()).isEqualTo(LeaseDocument.State.RELEASED);
  }

  @Test
  @Tag("thorough")
  void anOpenClusterIsAdministeredTheSameWay() {
    nodes.add(builder("node1").awaitSetup(false).join());
    nodes.add(builder("node2").awaitSetup(false).join());
    assertThat(pk("cluster", "status").out()).contains("Open: every node may join.");
    assertDone(
        pk("cluster", "node", "add", "node3"),
        "node3: may join the open cluster, its JVM is not running yet, enabled");
    assertThat(pk("cluster", "node", "delete", "node2", "--force").out())
        .contains("node2: deleted", "a JVM of this name can join again when it starts");
    assertThat(lease("node2").state()).isEqualTo(LeaseDocument.State.RELEASED);
    assertThat(pk("cluster", "destroy", "--force").status()).isEqualTo(ExitStatus.DONE);
    assertThat(stored(DocumentKey.CONFIG)).isNull();
  }
}
