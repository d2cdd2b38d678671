package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JobCommandTest {
  private static void shows(ShopCluster shop, String... texts) {
    await()
        .atMost(ShopCluster.TIMEOUT)
        .untilAsserted(() -> assertThat(shop.done("job")).contains(texts));
  }

  @Test
  void aJobIsListedRunPausedAndResumed(@TempDir Path folder) throws Exception {
    AtomicInteger runs = new AtomicInteger();
    Job report =
        Job.fixedRate(
            "report",
            Duration.ofHours(24),
            run -> {
              if (runs.incrementAndGet() == 1) {
                throw new IOException("no disk");
              }
            });
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(report.build()))) {
      shows(
          shop,
          "report: waiting on node",
          "every 24h",
          "failed after",
          "no disk",
          "its due time: ",
          "in a row: 1 failed");

      shop.done("job", "pause", "report", "--wait");
      shows(shop, "report: paused", "if it is resumed");
      assertThat(shop.refused("job", "run", "report")).contains("report is not active");
      assertThat(shop.refused("job", "pause", "ledger")).contains("ledger is no job");

      shop.done("job", "resume", "report", "--wait");
      shows(shop, "report: waiting");
      shop.done("job", "run", "report");
      shows(shop, "succeeded");

      JsonNode jobs = new ObjectMapper().readTree(shop.done("job", "list", "--json")).get("jobs");
      assertThat(jobs).hasSize(1);
      assertThat(jobs.at("/0/status/last/result").asText()).isEqualTo("succeeded");
      assertThat(runs).hasValue(2);
    }
  }
}
