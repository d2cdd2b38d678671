package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.compatibility.cluster.StoredCluster.Shown;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster whose documents a released version wrote is read and shown.
 *
 * <p>{@code documents.txt} has the znodes of a cluster with resources of every kind, and the JSON
 * files have what {@code pk} printed of it. Every JSON field has to be there with the value that
 * the release showed. Sentences may be reworded, and the verification may gain findings. From the
 * record of 0.3.0 on, each field of a document that is not split has to be written again as it was
 * read.
 */
@ParameterizedClass
@EnumSource
class StoredClusterTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private static Path folder;
  private static EmbeddedZooKeeper server;

  /** The tests of a release share it, because none changes it. */
  private static StoredCluster cluster;

  @Parameter Release release;

  @BeforeAll
  static void startServer() {
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @BeforeParameterizedClassInvocation
  static void loadDocuments(Release release) throws Exception {
    cluster = new StoredCluster(server.connectString(), release.lines("documents.txt"));
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  static void endSession() throws InterruptedException {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void pkShowsWhatTheReleaseShowed(Shown shown) throws Exception {
    assumeTrue(shown.isIn(release), "the release did not have this command");
    Path input = Files.createTempFile(folder, "input", ".json");
    Files.writeString(input, release.text("scheduler-input.json"));
    JsonNode released = JSON.readTree(release.text(shown.file));
    forgetThatThePrimaryHadNoMonitor(released);
    assertThat(JsonComparison.missing(released, cluster.show(shown, input))).isEmpty();
  }

  /** Since 0.12.0, the plain monitor of {@code store} checks its primary too. */
  private static void forgetThatThePrimaryHadNoMonitor(JsonNode released) {
    for (JsonNode instance : released.findParents("unmonitoredPrimary")) {
      ((ObjectNode) instance).put("unmonitoredPrimary", false);
    }
    if (released.get("findings") instanceof ArrayNode findings) {
      findings.removeIf(finding ->
          finding.path("check").asText().equals("monitors")
              && (finding.path("result").asText().equals("ok")
                  || finding.path("subjects").path(0).asText().equals("store")));
    }
  }

  @Test
  void everyFieldOfItsDocumentsIsUnderstood() throws Exception {
    assumeTrue(release.isAtLeast(Release.V0_3_0), "its documents are of an older feature set");
    assertThat(cluster.lostFields()).isEmpty();
  }

  static List<String> started(ClusterStatus status) {
    return status.resources().stream()
        .filter(resource ->
            resource.active().stream()
                .anyMatch(activity ->
                    activity.confirmed() && activity.phase() == ClusterStatus.Phase.STARTED))
        .map(ClusterStatus.ResourceStatus::id)
        .toList();
  }
}
