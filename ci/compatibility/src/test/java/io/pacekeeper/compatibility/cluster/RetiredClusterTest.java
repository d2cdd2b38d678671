package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster that a released version has restored and then retired stays retired. */
@Tag("slow")
class RetiredClusterTest {
  static final String FILE = "retired-documents.txt";

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void nodesWaitUntilTheMoveIsCalledOff(Release release, @TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (StoredCluster cluster = new StoredCluster(server.connectString(), release.lines(FILE))) {
        assertThat(cluster.lostFields()).isEmpty();
        Office office = new Office();
        try (HaNode node = office.declare(cluster.plainNode("node1")).start();
            HaNode other = office.declare(cluster.plainNode("node2")).start()) {
          await()
              .atMost(Office.TIMEOUT)
              .untilAsserted(() -> assertThat(node.joinProblem().orElse("")).contains("retired"));

          cluster.pk().run("cluster", "unretire", "--force");

          node.join();
          office.assertThatTheWorkGoesOn(node);
        }
      }
    }
  }
}
