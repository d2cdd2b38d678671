package com.example.release0110;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Jobs from annotations and from the builder. The clock begins on 1 January 2026 at 00:00 UTC. */
@HaCluster(nodes = 2)
class JobsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> runs = new CopyOnWriteArrayList<>();

  class Reports {
    @HaJob(value = "report", cron = "0 5 1 * * *", zone = "Europe/Berlin", stopTimeout = "30s")
    public CompletionStage<?> write(JobRun run) {
      run.throwIfAskedToEnd();
      return CompletableFuture.completedStage(runs.add(run.dueTime().toString()));
    }
  }

  @Test
  void aJobRunsOnceAfterACrash(TestCluster cluster) {
    cluster.start(node -> Job.annotated(new Reports()).forEach(node::resource));
    cluster.crash(cluster.awaitActive("report"));

    JobStatus.Run run = cluster.advanceToNextRun("report");

    assertThat(run.dueTime()).isEqualTo("2026-01-01T00:05:00Z");
    assertThat(run.result()).isEqualTo(JobStatus.Result.SUCCEEDED);
    assertThat(runs).containsExactly("2026-01-01T00:05:00Z");
  }

  @Location(rule = "#uname ne node2", score = -Score.INFINITY)
  class Exports {
    @HaJob(value = "export", cron = "@manual", timeout = "5s")
    public void write(JobRun run) throws InterruptedException {
      run.onCancel(() -> runs.add("cancelled"));
      run.activation().timer().pause(Duration.ofHours(1));
    }
  }

  @Test
  void aPinnedJobRunsOnRequestUntilItsTimeout(TestCluster cluster) {
    cluster.start(node -> Job.annotated(new Exports()).forEach(node::resource));
    assertThat(cluster.awaitActive("export")).isEqualTo("node2");
    cluster.advance(MINUTE);
    assertThat(status(cluster.admin(), "export")).map(JobStatus::last).isEmpty();

    cluster.admin().trigger("export").apply();

    cluster.await(() -> status(cluster.admin(), "export").orElseThrow().failures() == 1);
    cluster.await(() -> runs.contains("cancelled"));
    cluster.crash("node2");
    cluster.advance(MINUTE.multipliedBy(2));
    assertThat(cluster.activeOn("export")).isEmpty();
  }

  @Test
  void aDueTimeWithoutSuccessStaysOpenUntilItIsRun(TestCluster cluster) {
    Job.Body worksAtTheThirdCall =
        run -> {
          runs.add("attempt " + run.attempt());
          if (runs.size() < 3) {
            throw new IOException("the archive is full");
          }
        };
    Job cleanup =
        Job.fixedDelay("cleanup", Duration.ofDays(1), worksAtTheThirdCall)
            .retries(1)
            .retryDelay(Duration.ofSeconds(2))
            .repeatInterrupted(true);
    cluster.start(node -> node.resource(cleanup.build()));
    cluster.await(() -> runs.size() == 2);
    cluster.await(() -> history(cluster, "cleanup").openCount() == 1);
    assertThat(runs).containsExactly("attempt 1", "attempt 2");

    cluster.admin().runJob("cleanup").open().applyAndWait(MINUTE);

    assertThat(runs).hasSize(3);
    cluster.await(() -> history(cluster, "cleanup").open().isEmpty());
  }

  @Test
  void aPausedJobCatchesUpOnItsLatestDueTimes(TestCluster cluster) {
    Job.Body body = run -> runs.add(run.dueTime().toString());
    Job poll = Job.cron("poll", "* * * * *", ZoneOffset.UTC, body).catchUp(2);
    cluster.start(node -> node.resource(poll.build()));
    cluster.awaitActive("poll");
    cluster.advanceToNextRun("poll");

    cluster.admin().disable("poll").applyAndWait(MINUTE);
    cluster.advance(MINUTE.multipliedBy(3));
    cluster.admin().enable("poll").apply();

    cluster.await(() -> runs.size() == 3);
    assertThat(runs)
        .containsExactly("2026-01-01T00:01:00Z", "2026-01-01T00:03:00Z", "2026-01-01T00:04:00Z");
  }

  @Test
  @HaCluster(nodes = 2, startTime = "2026-02-01T00:04:00Z")
  void theClockBeginsAtTheStartTime(TestCluster cluster) {
    cluster.start(node -> Job.annotated(new Reports()).forEach(node::resource));

    assertThat(cluster.advanceToNextRun("report").dueTime()).isEqualTo("2026-02-01T00:05:00Z");
  }

  class Bills {
    @HaJob(value = "bill", cron = "* * * * *", zone = "UTC")
    public void bill(JobRun run) throws IOException {
      failOnMonday(run);
    }

    @HaJob(value = "sweep", cron = "* * * * *", zone = "UTC", makesUpForEarlier = true)
    public void sweep(JobRun run) throws IOException {
      failOnMonday(run);
    }
  }

  @Test
  void aLaterSuccessClosesADueTimeOnlyIfItMakesUpForEarlier() {
    Job purge =
        Job.cron("purge", "* * * * *", ZoneOffset.UTC, JobsTest::failOnMonday)
            .makesUpForEarlier(true);
    Instant mondayNight = Instant.parse("2026-01-05T23:58:10Z");
    try (TestCluster cluster = TestCluster.inMemory(1, mondayNight)) {
      cluster.start(node -> {
        Job.annotated(new Bills()).forEach(node::resource);
        node.resource(purge.build());
      });

      cluster.advance(MINUTE.multipliedBy(3));

      assertThat(history(cluster, "bill").openCount()).isOne();
      assertThat(history(cluster, "sweep").open()).isEmpty();
      assertThat(history(cluster, "purge").open()).isEmpty();
    }
  }

  private static void failOnMonday(JobRun run) throws IOException {
    if (run.dueTime().atZone(ZoneOffset.UTC).getDayOfWeek() == DayOfWeek.MONDAY) {
      throw new IOException("the archive is full");
    }
  }

  @HaResource("account")
  class Account {
    private volatile boolean open;

    @Start
    public void start() {
      open = true;
    }

    @Stop
    public void stop() {
      open = false;
    }

    @HaJob(value = "statement", fixedRate = "1m")
    public void writeStatement() {
      runs.add(open ? "open" : "closed");
    }
  }

  @Test
  void aJobInTheClassOfAServiceFollowsIt(TestCluster cluster) {
    cluster.start(node -> node.resource(new Account()));
    String first = cluster.awaitActive("account");
    assertThat(cluster.awaitActive("statement")).isEqualTo(first);
    cluster.await(() -> !runs.isEmpty());

    cluster.crash(first);

    String second = cluster.awaitMove("account", first);
    assertThat(cluster.awaitMove("statement", first)).isEqualTo(second);
    assertThat(cluster.advanceToNextRun("statement").result())
        .isEqualTo(JobStatus.Result.SUCCEEDED);
    assertThat(runs).containsOnly("open");
  }

  static Optional<JobStatus> status(ClusterAdmin admin, String job) {
    return admin.checkpoints(job).stream().findFirst().flatMap(it -> JobStatus.of(it.values()));
  }

  private static JobLedger history(TestCluster cluster, String job) {
    return JobLedger.of(cluster.admin().checkpoints(job).get(0)).orElseThrow();
  }
}
