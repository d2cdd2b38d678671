package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The meters of each node tell of a job that has returned under its old pause. */
@Tag("slow")
class ReturnedJobTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void theHealthIsDegradedUntilTheJobIsPausedAgain(@TempDir Path folder) {
    Resource fax = Job.cron("fax", "@yearly", run -> {}).build();
    try (ScrapedCluster cluster = new ScrapedCluster(folder)) {
      HaNode node = cluster.firstNode();
      node.add(fax);
      await().atMost(TIMEOUT).until(() -> node.status().toText().contains("fax"));
      node.admin().disable("fax").applyAndWait(TIMEOUT);
      node.remove("fax");
      await().atMost(TIMEOUT).until(() -> node.status().droppedClaims().containsKey("fax"));

      node.add(fax);
      await().atMost(TIMEOUT).until(() -> node.status().toText().contains("fax is back"));
      awaitOnAllNodes(cluster, "degraded");

      node.admin().disable("fax").apply();
      awaitOnAllNodes(cluster, "healthy");
    }
  }

  private static void awaitOnAllNodes(ScrapedCluster cluster, String health) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(cluster.lines())
                .filteredOn(line -> line.matches("pacekeeper_cluster_health.* 1.0"))
                .hasSize(3)
                .allMatch(line -> line.contains("health=\"" + health + "\"")));
  }
}
