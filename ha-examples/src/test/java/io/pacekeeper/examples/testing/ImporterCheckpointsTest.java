package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** The example of the page about checkpoints. */
class ImporterCheckpointsTest {
  static Resource importer(LongUnaryOperator importNextBatch) {
    return Resource.whileRunning(
            "importer",
            activation -> {
              Checkpoints checkpoints = activation.checkpoints();
              long offset = Long.parseLong(checkpoints.get("offset").orElse("0"));
              while (activation.isValid()) {
                offset = importNextBatch.applyAsLong(offset);
                checkpoints.save("offset", Long.toString(offset));
                Thread.sleep(1000);
              }
            })
        .checkpoints()
        .build();
  }

  @Test
  void theSuccessorGoesOnAtTheSavedOffset() {
    List<Long> imported = new CopyOnWriteArrayList<>();
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(
          node ->
              node.resource(
                  importer(
                      offset -> {
                        imported.add(offset);
                        return offset + 100;
                      })));
      String first = cluster.awaitActive("importer");
      Checkpoints saved = cluster.node(first).activation("importer").orElseThrow().checkpoints();
      cluster.await(() -> saved.get("offset").isPresent());

      cluster.crash(first);
      imported.clear();
      cluster.awaitMove("importer", first);
      cluster.await(() -> !imported.isEmpty());

      assertThat(imported).doesNotContain(0L);
    }
  }
}
