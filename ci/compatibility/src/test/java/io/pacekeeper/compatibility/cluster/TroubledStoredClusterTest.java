package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released version's cluster is read in the midst of trouble: a start has ended a JVM, a clone
 * may have outlived its lease, an agent runs on without its node, and a restart waits for a stop.
 *
 * <p>That cluster is in {@code troubled-documents.txt}, which also holds the transient node
 * attributes that the agent has set. The files that begin with {@code waiting} and {@code
 * confirmed} were recorded after the store had lost commits: while a job waits for a lost run, and
 * after an administrator has confirmed that it has stopped. In {@code sick}, a service and a
 * primary have failed three times on a node. In {@code switching}, a fencing was withdrawn while
 * its device is still being called. In {@code halted}, a failed stop has halted a node. In {@code
 * wiped}, a running node has created the cluster again in an empty ZooKeeper.
 */
class TroubledStoredClusterTest {
  static final String FILE = "troubled-documents.txt";
  static final String WAITING = "waiting-documents.txt";
  static final String CONFIRMED = "confirmed-documents.txt";
  static final String SICK = "sick-documents.txt";
  static final String SICK_HISTORY = "sick-history.json";
  static final String SWITCHING = "switching-documents.txt";
  static final String HALTED = "halted-documents.txt";
  static final String WIPED = "wiped-documents.txt";

  /** The fields of {@link #HALTED} that no release before 0.9.0 stores. */
  static final List<String> HALTED_FIELDS =
      List.of(
          "\"halts\":",
          "\"lasted\":",
          "\"failedAfter\":",
          "\"spent\":",
          "\"replicaScore\":",
          "\"splitsReboot\":",
          "\"unreliableDevices\":",
          "\"session\":",
          "\"heldSince\":");

  /** An entry of the history only counts this service, and its text names others. */
  static final String OMITTED = "shelf-9";

  static JsonNode historyOfTheOmittedService(StoredCluster cluster)
      throws IOException, ReflectiveOperationException {
    return cluster.show(0, "history", "--resource", OMITTED, "--json");
  }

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

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
  void itsSickServicesAndWhatItsHistoryOmitsAreUnderstood(Release release, @TempDir Path folder)
      throws Exception {
    assertThat(release.text(SICK)).contains("\"unproven\":", "\"released\":", "\"omitted\":");
    JsonNode history = new ObjectMapper().readTree(release.text(SICK_HISTORY));
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (StoredCluster cluster = new StoredCluster(server.connectString(), release.lines(SICK))) {
        assertThat(cluster.lostFields()).isEmpty();
        assertThat(JsonComparison.missing(history, historyOfTheOmittedService(cluster))).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
  void aFencingThatWasWithdrawnDuringTheCallOfADeviceIsUnderstood(
      Release release, @TempDir Path folder) throws Exception {
    assertThat(release.text(SWITCHING)).contains("\"switching\":", "\"sparedLease\":");
    assertThatNoFieldIsLost(release.lines(SWITCHING), folder);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_9_0")
  void aHaltAndASplitRebootAreUnderstood(Release release, @TempDir Path folder) throws Exception {
    assertThat(release.text(HALTED)).contains(HALTED_FIELDS);
    assertThatNoFieldIsLost(release.lines(HALTED), folder);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_11_0")
  void aWipeAndItsLargeTokensAreUnderstood(Release release, @TempDir Path folder) throws Exception {
    assertThat(release.text(WIPED)).contains("\"wiped\":");
    assertThatNoFieldIsLost(release.lines(WIPED), folder);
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
