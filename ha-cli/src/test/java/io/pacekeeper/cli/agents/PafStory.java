package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Base of the tests in which something happens to PostgreSQL with PAF while a client writes. */
@Timeout(900)
abstract class PafStory {
  @TempDir Path folder;

  HostLab lab;
  PafCluster cluster;
  DatabaseRecipes recipes;
  NumberWriter client;

  interface Story {
    void run() throws Exception;
  }

  void whileAClientWrites(Story story) throws Exception {
    whileAClientWrites(PafCluster::new, story);
  }

  void whileAClientWrites(Function<HostLab, PafCluster> setUp, Story story) throws Exception {
    try (HostLab hosts = new HostLab(folder, "/usr/lib/postgresql", PafCluster.AGENT)) {
      lab = hosts;
      cluster = setUp.apply(lab);
      recipes = cluster.recipes;
      try (NumberWriter writer = cluster.start()) {
        client = writer;
        assertWholeAfter("the first start");
        story.run();
      } finally {
        cluster.printState();
      }
    }
  }

  void assertWholeAfter(String event) throws Exception {
    cluster.awaitWrites(client);
    cluster.awaitWhole();
    cluster.awaitWrites(client);
    assertThat(cluster.lost(client)).as("lost by " + event).isEmpty();
    assertThat(lab.holders()).endsWith(cluster.primary());
    System.out.printf(
        "after %s: %d writes, and pauses of %d ms so far%n",
        event, client.confirmed().size(), client.pauses().toMillis());
  }
}
