package com.example.release070;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** What a job's ledger says of due times that will not run. */
@HaCluster(nodes = 1)
class DueTimesTest {
  @Test
  void aPausedJobSkipsAllButItsLastDueTime(TestCluster cluster) {
    Instant first = runOnce(cluster, run -> {});

    cluster.admin().disable("polling").apply();
    cluster.advance(Duration.ofMinutes(3));
    cluster.admin().enable("polling").apply();
    cluster.advance(Duration.ofSeconds(5));

    assertThat(ledger(cluster).skippedCount()).isEqualTo(2);
    assertThat(ledger(cluster).skipped())
        .containsExactly(new JobLedger.Span(first.plusSeconds(60), first.plusSeconds(120), 2));
  }

  @Test
  void aCleanupDropsAnOpenDueTime(TestCluster cluster) {
    Instant failed = runOnce(cluster, DueTimesTest::fail);

    cluster.admin().cleanup("polling").apply();
    cluster.advance(Duration.ofSeconds(5));

    assertThat(ledger(cluster).open()).isEmpty();
    assertThat(ledger(cluster).dropped()).containsExactly(new JobLedger.Span(failed, failed, 1));
  }

  @Test
  void aDashTurnsAJobOff() {
    assertThat(Job.cron("polling", "-", run -> {}).build().isTurnedOff()).isTrue();
  }

  private static Instant runOnce(TestCluster cluster, Job.Body body) {
    Job polling = Job.cron("polling", "* * * * *", ZoneOffset.UTC, body);
    cluster.start(node -> node.resource(polling.build()));
    cluster.awaitActive("polling");
    Instant due = cluster.advanceToNextRun("polling").dueTime();
    cluster.advance(Duration.ofSeconds(5));
    return due;
  }

  private static void fail(JobRun run) throws IOException {
    throw new IOException("the supplier does not answer");
  }

  private static JobLedger ledger(TestCluster cluster) {
    return JobLedger.of(cluster.admin().checkpoints("polling").get(0)).orElseThrow();
  }
}
