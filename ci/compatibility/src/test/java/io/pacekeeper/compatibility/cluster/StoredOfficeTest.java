package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster with peers, jobs, checkpoints and shards is shown and joined.
 *
 * <p>{@code office-documents.txt} also has the settings of a group and the constraints of {@code
 * pcs}. Services have to get their checkpoints and larger tokens, and jobs must neither repeat a
 * run nor forget a retry.
 */
@ParameterizedClass
@EnumSource(from = "V0_4_0")
class StoredOfficeTest {
  static final String FILE = "office-documents.txt";

  @Parameter Release release;

  private EmbeddedZooKeeper server;
  private StoredCluster cluster;

  /** What {@code pk} shows of this cluster as JSON. */
  enum Listing {
    STATUS("status"),
    JOBS("job list"),
    CHECKPOINTS("checkpoint show"),
    CONSTRAINTS("constraint list"),
    RESOURCES("resource config");

    private final String command;

    Listing(String command) {
      this.command = command;
    }

    String file() {
      return "office-" + name().toLowerCase(Locale.ROOT) + ".json";
    }

    JsonNode of(StoredCluster cluster) throws IOException, ReflectiveOperationException {
      return cluster.show(0, (command + " --json").split(" "));
    }
  }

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

  @Test
  void pkShowsWhatTheReleaseShowed() {
    assertThat(Listing.values())
        .allSatisfy(listing -> {
          JsonNode released = new ObjectMapper().readTree(release.text(listing.file()));
          assertThat(JsonComparison.missing(released, listing.of(cluster))).isEmpty();
        });
  }

  /** The nodes that wrote the documents end; their outage limit has to be waited out. */
  @Test
  @Tag("slow")
  void newNodesGoOnWithItsWorkAndRaiseItsFeatureSet() throws Exception {
    cluster.close();
    Office office = new Office();
    try (HaNode node1 = cluster.peer(office, "node1").start();
        HaNode node2 = cluster.peer(office, "node2").join();
        ZooKeeperClusterClient client = cluster.client()) {
      node1.join();
      await().atMost(Office.TIMEOUT).until(() -> node1.localStatus().survivesOutage());
      office.assertThatTheWorkGoesOn(node1);
      assertThat(node1.explain("tenant:1").assignedTo()).isEqualTo("node2");

      cluster.pk().run("resource", "enable", "front", "--owner", "ann");
      assertThat(node2.awaitActive("proxy", Office.TIMEOUT)).as("banned from node1").isTrue();
      await()
          .atMost(Office.TIMEOUT)
          .ignoreExceptions()
          .untilAsserted(() -> client.requireFeatureSet(FeatureSet.NEWEST));
    }
  }
}
