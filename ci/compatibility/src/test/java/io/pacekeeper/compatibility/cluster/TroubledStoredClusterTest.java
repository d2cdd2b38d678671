package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster is read in the midst of trouble: a start has ended a JVM, a clone
 * may have outlived its lease, an agent runs on without its node, and a restart waits for a stop.
 */
class TroubledStoredClusterTest {
  static final String FILE = "troubled-documents.txt";
  static final String WAITING = "waiting-documents.txt";
  static final String CONFIRMED = "confirmed-documents.txt";

  @ParameterizedTest
  @EnumSource(from = "V0_4_0")
  void everyFieldOfItsDocumentsIsUnderstood(Release release, @TempDir Path folder)
      throws Exception {
    assertThatNoFieldIsLost(release.lines(FILE), folder);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0")
  void theWaitOfJobsAfterTheStoreWentBackIsUnderstood(Release release, @TempDir Path folder)
      throws Exception {
    assertThat(release.text(WAITING)).contains("\"jobsWaited\":");
    assertThatNoFieldIsLost(release.lines(WAITING), folder);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0")
  void aWaitThatAnAdministratorHasEndedIsUnderstood(Release release, @TempDir Path folder)
      throws Exception {
    assertThat(release.text(CONFIRMED)).contains("\"waitsEnded\":");
    assertThatNoFieldIsLost(release.lines(CONFIRMED), folder);
  }

  private static void assertThatNoFieldIsLost(List<String> documents, Path folder)
      throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (StoredCluster cluster = new StoredCluster(server.connectString(), documents)) {
        assertThat(cluster.lostFields()).isEmpty();
      }
    }
  }
}
