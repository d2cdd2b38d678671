package com.example.release040;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Scheduled jobs, from an annotation and from the builder. */
@HaCluster(nodes = 2)
class JobsTest {
  static class Reports {
    final List<Instant> written = new CopyOnWriteArrayList<>();

    @HaJob(value = "report", cron = "0 5 1 * * *", zone = "Europe/Berlin", stopTimeout = "30s")
    public void write(JobRun run) {
      run.activation().requireValid();
      written.add(run.dueTime());
    }
  }

  @Test
  void aJobRunsOnceAfterACrash(TestCluster cluster) {
    Reports reports = new Reports();
    cluster.start(node -> Job.annotated(reports).forEach(node::resource));
    cluster.crash(cluster.awaitActive("report"));

    assertThat(cluster.advanceToNextRun("report").result()).isEqualTo(JobStatus.Result.SUCCEEDED);
    assertThat(reports.written).containsExactly(Instant.parse("2026-01-01T00:05:00Z"));
  }

  @Test
  void aTriggeredRunThatThrowsIsTriedAgain(TestCluster cluster) {
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    Job export =
        Job.cron(
                "export",
                "0 12 * * *",
                ZoneOffset.UTC,
                run -> {
                  attempts.add(run.attempt());
                  throw new IOException("the archive is full");
                })
            .retries(1)
            .retryDelay(Duration.ofSeconds(2))
            .catchUp(0)
            .repeatInterrupted(true)
            .resource(it -> it.priority(3));
    cluster.start(node -> node.resource(export.build()));
    cluster.awaitActive("export");
    cluster.advance(Duration.ofSeconds(5));

    cluster.admin().trigger("export").apply();
    cluster.advance(Duration.ofSeconds(20));

    JobStatus status =
        JobStatus.of(cluster.admin().checkpoints("export").get(0).values()).orElseThrow();
    assertThat(attempts).containsExactly(1, 2);
    assertThat(status.failures()).isEqualTo(2);
    assertThat(status.last().failure()).contains("the archive is full");
    assertThat(status.nextRun()).isEqualTo("2026-01-01T12:00:00Z");
  }
}
