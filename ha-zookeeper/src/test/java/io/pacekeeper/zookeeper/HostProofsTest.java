package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostProofsTest {
  private static final char[] PASSWORD = "secret".toCharArray();

  @Test
  @Tag("slow")
  void anAnswerCountsThatCameWhileTheCallerWasBusy(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (HaNode node =
              ZooKeeperNode.builder(server.connectString())
                  .cluster("shop")
                  .node("node1")
                  .credentials("shop", PASSWORD.clone())
                  .companion(Companion.OFF)
                  .join();
          ZooKeeperClusterClient client =
              ZooKeeperClusterClient.builder(server.connectString())
                  .cluster("shop")
                  .credentials("shop", PASSWORD.clone())
                  .connect()) {
        List<HostProofs.Result> results = new ArrayList<>();

        // The result for the unknown node comes first, and holds the caller up.
        client
            .hostProofs()
            .ask(
                List.of(node.name(), "unknown"),
                "ann",
                Duration.ZERO,
                result -> {
                  await().atMost(Duration.ofMinutes(1)).until(() -> hasAnswered(client));
                  results.add(result);
                });

        assertThat(results)
            .filteredOn(HostProofs.Result::authorized)
            .extracting(HostProofs.Result::node)
            .containsExactly("node1");
      }
    }
  }

  private static boolean hasAnswered(ZooKeeperClusterClient client) {
    return client.documents().stream()
        .anyMatch(stored -> stored.key().equals(DocumentKey.answers("node1")));
  }
}
