package io.pacekeeper.examples.testing;

import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@HaCluster(nodes = 2)
class ImporterTest {
  @Test
  void itStartsOnceItsFileIsThere(TestCluster cluster, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("input");
    cluster.start(builder -> builder.resource(new Importer(file)));
    cluster.advance(Duration.ofSeconds(10)); // Each start fails, and a stop follows.

    Files.createFile(file);

    cluster.awaitActive("importer");
  }
}
