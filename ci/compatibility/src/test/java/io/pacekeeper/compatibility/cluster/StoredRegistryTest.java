package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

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
 * A released version's cluster with the job of a primary and the pause of a dropped service is read
 * and joined.
 */
@ParameterizedClass
@EnumSource(from = "V0_11_0")
class StoredRegistryTest {
  static final String FILE = "registry-documents.txt";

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
    assertThat(release.text(FILE)).contains(Registry.FIELDS);
    assertThat(cluster.lostFields()).isEmpty();
  }

  /** The node that wrote the documents has crashed; its lease has to be waited out. */
  @Test
  @Tag("slow")
  void itsNodeReturnsToTheOpenDueTimeAndThePause() throws InterruptedException {
    cluster.close();

    Registry.assertThatItGoesOn(cluster.plainNode(Registry.NODE));
  }
}
