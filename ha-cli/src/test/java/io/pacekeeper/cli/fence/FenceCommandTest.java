package io.pacekeeper.cli.fence;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What an administrator says of a node that died: {@code shop} has a living node, and a dead one.
 */
class FenceCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final LeaseDocument LOST =
      new LeaseDocument(
          LeaseDocument.State.HELD, "i-lost", Duration.ofSeconds(20), Duration.ofSeconds(2));

  @TempDir Path folder;
  private EmbeddedZooKeeper zooKeeper;
  private HaNode living;

  @BeforeEach
  void startCluster() {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    living =
        ZooKeeperNode.builder(zooKeeper.connectString())
            .cluster("shop")
            .node("living")
            .companion(Companion.OFF)
            .resource(Resource.whileRunning("ledger", FenceCommandTest::idle).build())
            .join();
    await().atMost(TIMEOUT).until(() -> pk("status").out().contains("ledger  Started living"));
    try (ZooKeeperClusterClient client = client()) {
      client.write(
          Transaction.of(
              new Transaction.Create(DocumentKey.lease("lost"), LOST),
              new Transaction.Create(
                  DocumentKey.report("lost"),
                  new ReportDocument("i-lost", OrderNumber.NONE, false, new TreeMap<>()))));
    }
  }

  @AfterEach
  void stopCluster() {
    living.close();
    zooKeeper.close();
  }

  private static void idle() {
    try {
      Thread.currentThread().join();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString()), arguments);
  }

  private ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(zooKeeper.connectString()).cluster("shop").connect();
  }

  private LeaseDocument.State lease(String node) {
    try (ZooKeeperClusterClient client = client()) {
      return client.documents().stream()
          .filter(document -> document.key().equals(DocumentKey.lease(node)))
          .map(Stored::document)
          .map(LeaseDocument.class::cast)
          .findFirst()
          .orElseThrow()
          .state();
    }
  }

  @Test
  @Tag("thorough")
  void aDeadNodeIsConfirmedAndTheHistorySaysByWhom() {
    assertThat(pk("status").out()).containsPattern("lost +.*UNCLEAN");

    PkCall confirmed = pk("fence", "confirm", "lost", "--force");

    assertThat(confirmed.err()).isEmpty();
    assertThat(confirmed.out())
        .isEqualTo(
            """
            checking for 5500ms whether lost renews its lease
            lost is now confirmed dead, incarnation i-lost
            """);
    assertThat(lease("lost")).isEqualTo(LeaseDocument.State.DEAD);
    assertThat(pk("fence", "history").out())
        .contains(
            "lost: confirmed dead by hand, incarnation i-lost, reported by "
                + System.getProperty("user.name"))
        .hasLineCount(1);
    assertThat(pk("fence", "history", "living").out())
        .isEqualTo("no node has been fenced with the name living\n");
    assertThat(pk("fence", "confirm", "lost", "--force").err())
        .isEqualTo("pk: nothing to confirm: the lease of lost is dead\n");
  }

  @Test
  @Tag("thorough")
  void aNodeThatLivesIsNotConfirmedDeadWhateverIsSaid() {
    PkCall refused = pk("fence", "confirm", "living", "--force");

    assertThat(refused.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(refused.err())
        .isEqualTo(
            "pk: nothing was confirmed: living is alive and has just renewed its lease; stop it"
                + " first\n");
    assertThat(lease("living")).isEqualTo(LeaseDocument.State.HELD);
    assertThat(pk("status").out()).contains("ledger  Started living");
  }

  @Test
  @Tag("thorough")
  void nothingIsConfirmedWithoutForce() {
    PkCall refused = pk("fence", "confirm", "lost");

    assertThat(refused.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(refused.err()).contains("would run twice", "--force").hasLineCount(1);
    assertThat(lease("lost")).isEqualTo(LeaseDocument.State.HELD);
  }

  @Test
  @Tag("thorough")
  void aNodeThatNobodyKnowsIsNamedBesideThoseThatAreThere() {
    assertThat(pk("fence", "confirm", "last", "--force").err())
        .isEqualTo("pk: unknown node last (did you mean lost?); known nodes: living, lost\n");
  }

  @Test
  @Tag("slow")
  void aLostJvmThatMayStillRunACloneIsConfirmedWhileItsSuccessorLives() {
    loseAJvmWithAClone();
    try (HaNode successor =
        ZooKeeperNode.builder(zooKeeper.connectString())
            .cluster("shop")
            .node("cut")
            .companion(Companion.OFF)
            .join()) {
      assertThat(spared()).isNotNull();

      PkCall confirmed = pk("fence", "confirm", "cut", "--force");

      assertThat(confirmed.out())
          .endsWith("an earlier JVM of cut is now confirmed dead, incarnation i-cut\n");
      assertThat(spared()).isNull();
      assertThat(lease("cut")).isEqualTo(LeaseDocument.State.HELD);
    }
  }

  @Test
  @Tag("slow")
  void aLostJvmWithACloneAndNoSuccessorIsConfirmedAlthoughItsLeaseIsOver() {
    loseAJvmWithAClone();
    assertThat(pk("status").out()).contains("pk fence confirm cut");
    assertThat(pk("resource", "forget", "cache").err())
        .contains("a lost JVM of cut may still run it");

    assertThat(pk(advised("pk fence confirm", pk("status").out(), "--force")).err()).isEmpty();
    assertThat(spared()).isNull();
  }

  @Test
  @Tag("slow")
  void noCommandTakesTheEndOfALeaseForTheEndOfARun() {
    living.add(
        Job.fixedRate("export", Duration.ofDays(1), run -> {})
            .resource(it -> it.avoids("living"))
            .build());
    Grace grace = new Grace("lost", "i-lost", Duration.ofMinutes(10));
    try (ZooKeeperClusterClient client = client()) {
      client.write(
          Transaction.of(
              new Transaction.Create(
                  DocumentKey.checkpoints("export"),
                  new CheckpointsDocument(
                      1, Map.of(), null, null, 0, List.of(), List.of(), grace))));
    }

    CompletableFuture<PkCall> fencing =
        CompletableFuture.supplyAsync(() -> pk("fence", "node", "lost", "--wait=2m"));

    await()
        .atMost(TIMEOUT.multipliedBy(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() ->
            pk("status").out().contains("job export has no node, but its run on lost may go on"));
    for (String command :
        List.of(
            "cluster stop lost",
            "cluster node delete lost",
            "resource disable export",
            "node unstandby living")) {
      assertThat(pk((command + " --wait=3s").split(" ")).err())
          .as(command)
          .contains("job export may still run");
    }
    assertThat(fencing).isNotDone();
    assertThat(pk("fence", "confirm", "lost", "--force").err()).isEmpty();
    assertThat(fencing.join().out())
        .contains("lost has lost its lease", "waiting for job export")
        .doesNotContain("confirmed dead");
    assertThat(pk("status").out()).doesNotContain("may go on");
  }

  private void loseAJvmWithAClone() {
    living.add(Resource.whileRunning("cache", FenceCommandTest::idle).cloned(clone -> {}).build());
    await().atMost(TIMEOUT).until(() -> pk("status").out().contains("cache"));
    ResourceState started =
        new ResourceState(ResourceState.Phase.STARTED, 1, 0, null, null, PromotionState.NONE, null);
    try (ZooKeeperClusterClient client = client()) {
      client.write(
          Transaction.of(
              new Transaction.Create(
                  DocumentKey.lease("cut"),
                  new LeaseDocument(
                      LeaseDocument.State.REVOKED,
                      "i-cut",
                      Duration.ofSeconds(2),
                      Duration.ofSeconds(1))),
              new Transaction.Create(
                  DocumentKey.report("cut"),
                  new ReportDocument(
                          "i-cut", OrderNumber.NONE, false, new TreeMap<>(Map.of("cache", started)))
                      .sparing(NoQuorumPolicy.FREEZE, null))));
    }
  }

  private ReportDocument.@Nullable Spared spared() {
    try (ZooKeeperClusterClient client = client()) {
      return client.view().sparedOn("cut");
    }
  }

  @Test
  @Tag("slow")
  void theHistoryHasTheDeathOfAForgottenNode() {
    String text = "pod-7 has lost its lease, incarnation i7";
    HistoryDocument.Entry death =
        new HistoryDocument.Entry(
            99,
            Instant.EPOCH,
            HistoryDocument.Kind.FENCING,
            "living",
            "pod-7",
            /* resource= */ null,
            /* token= */ 0,
            text);
    try (ZooKeeperClusterClient client = client()) {
      client.change(
          DocumentKey.HISTORY, HistoryDocument.EMPTY, was -> was.with(List.of(death), 99));
    }

    assertThat(pk("fence", "history", "pod-7").out()).isEqualTo(Instant.EPOCH + "  " + text + "\n");
    assertThat(pk("fence", "history", "living").out()).startsWith("no node has been fenced");
  }
}
