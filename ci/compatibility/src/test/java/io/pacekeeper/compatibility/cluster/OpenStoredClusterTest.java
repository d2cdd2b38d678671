package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster without a list of nodes is read and joined. It has a forgotten node,
 * a revoked lease, and a service that waits for its next attempt to start.
 */
@ParameterizedClass
@EnumSource(
    mode = EnumSource.Mode.EXCLUDE,
    names = {"V0_1_0", "V0_2_0"})
class OpenStoredClusterTest {
  static final String FILE = "open-documents.txt";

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
  void everyFieldOfItsDocumentsIsUnderstood() throws IOException {
    assertThat(cluster.lostFields()).isEmpty();
  }

  /** The nodes that wrote the documents end; their leases have to be waited out. */
  @Test
  @Tag("slow")
  void nodesWithNewNamesReplaceItsNodes() throws InterruptedException {
    cluster.close();
    try (HaNode first = cluster.pod("pod-5").join()) {
      await().atMost(Duration.ofMinutes(1)).until(() -> first.isActive("till"));
      try (HaNode second = cluster.pod("pod-6").join();
          HaNode third = cluster.pod("pod-7").join()) {
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() ->
                assertThat(first.status().nodes())
                    .extracting(ClusterStatus.NodeStatus::name)
                    .containsExactly(first.name(), second.name(), third.name()));
      }
    }
  }
}
