package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster with open due times and a run with a grace is shown and joined.
 *
 * <p>Open due times have to stay open until they are run, and a job has to wait for the grace
 * period of a lost run.
 */
@ParameterizedClass
@EnumSource(from = "V0_6_0")
class StoredArrearsTest {
  static final String DOCUMENTS = "arrears-documents.txt";
  static final String HISTORY = "arrears-history.json";

  @Parameter Release release;

  private EmbeddedZooKeeper server;
  private StoredCluster cluster;

  static JsonNode history(StoredCluster cluster) throws IOException, ReflectiveOperationException {
    return cluster.show(0, "job", "history", "dunning", "--json");
  }

  @BeforeEach
  void loadDocuments(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    cluster = new StoredCluster(server.connectString(), release.lines(DOCUMENTS));
  }

  @AfterEach
  void stopServer() throws InterruptedException {
    cluster.close();
    server.close();
  }

  @Test
  void everyFieldOfItsDocumentsIsUnderstood() throws IOException {
    assertThat(release.text(DOCUMENTS)).contains("\"ledger\":", "\"grace\":", "\"turnedOff\":");
    assertThat(cluster.lostFields()).isEmpty();
  }

  @Test
  void pkShowsTheLedgerThatTheReleaseShowed() throws Exception {
    JsonNode released = new ObjectMapper().readTree(release.text(HISTORY));

    assertThat(released.at("/open")).hasSize(2);
    assertThat(JsonComparison.missing(released, history(cluster))).isEmpty();
  }

  @Test
  @Tag("slow")
  void aNewNodeKeepsItsOpenDueTimesAndItsGrace() throws Exception {
    cluster.close();

    new Arrears().assertThatItGoesOnAfterALostHost(cluster.plainNode("node2"), cluster.pk());
  }
}
