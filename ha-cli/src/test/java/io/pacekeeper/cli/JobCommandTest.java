package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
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
          "failed on node",
          "no disk",
          "its due time: ",
          "in a row: 1 failed");

      shop.done("job", "pause", "report", "--wait");
      shows(shop, "report: paused", "if it is resumed");
      assertThat(shop.refused("job", "run", "report")).contains("report is not active");
      assertThat(shop.refused("job", "pause", "ledger")).contains("ledger is no job");

      shop.done("job", "resume", "report", "--wait");
      shows(shop, "report: waiting");
      String failed = json(shop, "history", "report").at("/open/0/first").asText();
      assertThat(shop.done("job", "run", "report", "--wait")).contains(failed, "attempt 2");
      assertThat(shop.refused("job", "run", "report", "--open")).contains("no open due time");
      assertThat(shop.done("job", "run", "report"))
          .contains("a run of report has begun")
          .doesNotContain("succeeded");
      shows(shop, "succeeded");

      JsonNode jobs = new ObjectMapper().readTree(shop.done("job", "list", "--json")).get("jobs");
      assertThat(jobs).hasSize(1);
      assertThat(jobs.at("/0/status/last/result").asText()).isEqualTo("succeeded");
      assertThat(runs).hasValue(3);
    }
  }

  @Test
  void theInnermostCauseOfAFailureIsShownDuringTheNextRun(@TempDir Path folder) throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    AtomicInteger runs = new AtomicInteger();
    Job export =
        Job.fixedRate(
            "export",
            Duration.ofSeconds(1),
            run -> {
              if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException(
                    "export failed", new SQLException("password \033[2Jauthentication failed"));
              }
              end.await();
            });
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(export.build()))) {
      try {
        shows(shop, "export: running", "no result yet", "last failure: ", "authentication failed");
        assertThat(shop.done("job")).doesNotContain("\033");
        assertThat(shop.done("job", "history", "export"))
            .containsSubsequence(
                "no result yet on node",
                "attempt 1, began ",
                "failed on node",
                "IllegalStateException: export failed",
                "caused by java.sql.SQLException: password")
            .doesNotContain("\033");

        JsonNode failed = json(shop, "history", "export").at("/runs/1");
        assertThat(failed.get("node").asText()).startsWith("node");
        assertThat(failed.get("durationMillis").isNumber()).isTrue();
        assertThat(failed.at("/causes/1").asText()).contains("authentication failed");
        assertThat(json(shop, "list").at("/jobs/0/lastFailure/causes")).hasSize(2);
        Instant late = Instant.now().plusSeconds(2);
        await().until(() -> Instant.now().isAfter(late));
      } finally {
        end.countDown();
      }
      await()
          .atMost(ShopCluster.TIMEOUT)
          .untilAsserted(() ->
              assertThat(shop.done("job", "history", "export")).contains("Skipped:", "Dropped by"));
    }
  }

  @Test
  void openDueTimesAreShownAndRun(@TempDir Path folder) throws Exception {
    AtomicBoolean repaired = new AtomicBoolean();
    List<Instant> billed = new CopyOnWriteArrayList<>();
    Job billing =
        Job.fixedRate(
                "bills",
                Duration.ofHours(24),
                run -> {
                  if (!repaired.get()) {
                    throw new IOException("no disk");
                  }
                  billed.add(run.dueTime());
                })
            .catchUp(5);
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(billing.build()))) {
      shows(shop, "open due times: 1; see pk job history bills");
      assertThat(shop.refused("job", "run", "bills", "--open", "--wait"))
          .startsWith("the run of bills did not succeed for ")
          .endsWith(": java.io.IOException: no disk");
      for (String command :
          List.of("resource refresh", "resource refresh bills", "resource cleanup")) {
        assertThat(shop.done(command.split(" "))).contains("kept 1 open due time of bills");
      }
      String history = shop.done("job", "history", "bills");
      assertThat(history).contains("pk job run bills --open", "pk resource cleanup bills");
      String shown = history.replaceAll("(?s).*Open due times: 1\\R +(.*?): failed.*", "$1");
      Instant due = Instant.parse(json(shop, "history", "bills").at("/open/0/first").asText());
      repaired.set(true);

      assertThat(shop.done(("job run --due " + shown + " bills --wait=30s").split(" ")))
          .contains("will follow", "succeeded on node");

      assertThat(billed).containsExactly(due);
      assertThat(shop.done("job", "history", "bills")).contains("Open due times: none");
      assertThat(shop.refused("job", "run", "bills", "--due", shown)).contains("open");
      assertThat(shop.refused("job", "run", "bills", "--due", "noon")).startsWith("invalid time");
      assertThat(shop.pk("job", "run", "bills", "--due", shown, "--open").err())
          .contains("give either --due");
      assertThat(shop.refused("job", "history", "ledger")).contains("ledger is no job");
      assertThat(billed).hasSize(1);
    }
  }

  private static JsonNode json(ShopCluster shop, String... words) throws IOException {
    return new ObjectMapper()
        .readTree(shop.done(("job " + String.join(" ", words) + " --json").split(" ")));
  }
}
