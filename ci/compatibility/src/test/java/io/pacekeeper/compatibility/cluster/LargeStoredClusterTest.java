package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster with parts, chunks, code lists and plans is read and joined.
 *
 * <p>{@code large-documents.txt} has 1,001 resources. Only the record of 0.2.0 has parts.
 */
@Tag("slow")
@ParameterizedClass
@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
class LargeStoredClusterTest {
  static final String FILE = "large-documents.txt";

  @Parameter Release release;

  private EmbeddedZooKeeper server;
  private StoredCluster cluster;

  @BeforeEach
  void loadDocuments(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    cluster = new StoredCluster(server.connectString(), release.lines(FILE));
  }

  @AfterEach
  void stopServer() throws InterruptedException {
    cluster.close();
    server.close();
  }

  @Test
  void itsPartsChunksCodeListsAndPlansAreRead() {
    try (ZooKeeperClusterClient client = cluster.client()) {
      cluster.renewLeases();
      ClusterStatus status = client.status();
      assertThat(status.resources())
          .hasSize(Shop.MANY)
          .filteredOn(resource -> !resource.stoppedClaims().isEmpty())
          .hasSize(Shop.MANY_DISABLED);
      assertThat(StoredClusterTest.started(status)).hasSize(Shop.MANY_STARTED);
      assertThat(read(client, DocumentKey.member("node2")).as(MemberDocument.class).agents())
          .hasSize(Shop.MANY);
      PlanDocument plan = read(client, DocumentKey.plan("node1")).as(PlanDocument.class);
      assertThat(plan.basis()).containsKeys(DocumentKey.CONFIG, DocumentKey.member("node2"));
      assertThat(plan.orders())
          .hasEntrySatisfying(
              "node2", orders -> assertThat(orders.actions()).hasSize(Shop.MANY_STARTED));
    }
  }

  @Test
  void itsChunksOfDirectivesAndDeclarationsAreRead() {
    assumeTrue(release.isAtLeast(Release.V0_3_0), "the release had neither");
    try (ZooKeeperClusterClient client = cluster.client()) {
      assertThat(
              read(client, DocumentKey.DIRECTIVES).as(DirectivesDocument.class).stopped().values())
          .hasSize(Shop.MANY_DISABLED)
          .allSatisfy(claims -> {
            assertThat(claims)
                .extracting(Claim::owner)
                .containsExactlyInAnyOrderElementsOf(Shop.MANY_OWNERS);
            assertThat(claims).extracting(Claim::reason).containsOnly(Shop.LONG_REASON);
          });
      DeclaredDocument declared =
          read(client, DocumentKey.declared("node2")).as(DeclaredDocument.class);
      assertThat(declared.declarations().resources()).hasSize(Shop.MANY);
    }
  }

  /** The nodes that wrote the documents end; their leases have to be waited out. */
  @Test
  void aNewNodeTakesOverItsServices() throws InterruptedException {
    cluster.close();
    try (HaNode node = cluster.largeNode("node3").join()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> node.isActive("shelf-0") && node.isActive("shelf-19"));
      assertThat(node.status().resources()).hasSize(Shop.MANY);
    }
  }

  private static Stored read(ZooKeeperClusterClient client, DocumentKey key) {
    return Objects.requireNonNull(client.read(key), key::path);
  }
}
