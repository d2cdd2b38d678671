package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** The example of the page about checkpoints. */
class ImporterCheckpointsTest {
  interface Feed {
    long awaitAndImportBatch(long offset) throws InterruptedException;
  }

  static Resource importer(Feed feed) {
    return Resource.whileRunning(
            "importer",
            activation -> {
              Checkpoints checkpoints = activation.checkpoints();
              long offset = Long.parseLong(checkpoints.get("offset").orElse("0"));
              while (activation.isValid()) {
                offset = feed.awaitAndImportBatch(offset);
                checkpoints.save("offset", Long.toString(offset));
              }
            })
        .checkpoints()
        .build();
  }

  @Test
  void theSuccessorGoesOnAtTheSavedOffset() {
    List<Long> imported = new CopyOnWriteArrayList<>();
    Semaphore batches = new Semaphore(1);
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node ->
          node.resource(
              importer(offset -> {
                batches.acquire();
                imported.add(offset);
                return offset + 100;
              })));
      String first = cluster.awaitActive("importer");
      Checkpoints saved = cluster.node(first).activation("importer").orElseThrow().checkpoints();
      cluster.await(() -> saved.get("offset").isPresent());

      cluster.crash(first);
      cluster.awaitMove("importer", first);
      batches.release(2); // The thread of the crashed node may still take one.
      cluster.await(() -> imported.size() > 2);

      assertThat(imported).startsWith(0L, 100L).containsOnlyOnce(0L);
    }
  }
}
