package com.example.release050;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** How runs and stops end: by a timeout, by giving up, and in a transaction. */
@HaCluster(nodes = 1)
class RunsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  static class Reports {
    final CountDownLatch cancelled = new CountDownLatch(1);

    @HaJob(value = "report", cron = "0 0 12 * * *", zone = "UTC", timeout = "5s")
    public void write(JobRun run) throws InterruptedException {
      run.onCancel(cancelled::countDown);
      run.activation().timer().pause(HOUR);
    }
  }

  static class Invoices {
    @HaJob(value = "invoices", fixedRate = "24h", exactlyOnce = true)
    public void write(JobRun run) {}
  }

  @Test
  void aRunIsCancelledAfterItsTimeout(TestCluster cluster) {
    Reports reports = new Reports();
    List<String> observed = new CopyOnWriteArrayList<>();
    cluster.start(node -> Job.annotated(reports).forEach(node.jobThreads(2)::resource));
    cluster
        .node(cluster.awaitActive("report"))
        .addObserver(
            new NodeObserver() {
              @Override
              public Running runBegins(String job) {
                return (outcome, thrown) -> observed.add(job + " " + outcome);
              }
            });

    trigger(cluster, "report");
    cluster.await(() -> status(cluster, "report").failures() == 1);

    JobStatus.Setbacks setbacks = status(cluster, "report").setbacks();
    assertThat(setbacks.cause()).isEqualTo(JobStatus.Cause.TIMED_OUT);
    assertThat(setbacks.inARow()).isEqualTo(new JobStatus.Count(1, 0));
    assertThat(setbacks.withheld()).isNull();
    assertThat(observed).containsExactly("report FAILURE");
    cluster.await(() -> reports.cancelled.getCount() == 0);
  }

  @Test
  void aRunGivesUpWhenItsJobIsPaused(TestCluster cluster) {
    Job export =
        Job.cron(
                "export",
                "0 12 * * *",
                ZoneOffset.UTC,
                run -> {
                  while (true) {
                    run.throwIfAskedToEnd();
                    run.activation().timer().pause(Duration.ofSeconds(1));
                  }
                })
            .timeout(HOUR);
    cluster.start(node -> node.resource(export.build()));
    cluster.awaitActive("export");
    trigger(cluster, "export");
    cluster.await(() -> status(cluster, "export").isRunning());

    cluster.admin().disable("export").apply();
    cluster.await(() -> !status(cluster, "export").isRunning());

    JobStatus.Setbacks setbacks = status(cluster, "export").setbacks();
    assertThat(setbacks.cause()).isEqualTo(JobStatus.Cause.GAVE_UP);
    assertThat(setbacks.ofDueTime()).isEqualTo(JobStatus.Count.ZERO);
  }

  @Test
  void aStopKnowsHowLongItMayTake(TestCluster cluster) {
    List<Optional<Duration>> left = new CopyOnWriteArrayList<>();
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  left.add(activation.stopTimeLeft());
                  return () -> left.add(activation.stopTimeLeft());
                })
            .stopTimeout(Duration.ofSeconds(40))
            .build();
    cluster.start(node -> node.resource(ledger));
    cluster.awaitActive("ledger");

    cluster.admin().disable("ledger").apply();
    cluster.await(() -> left.size() == 2);

    assertThat(left.get(0)).isEmpty();
    assertThat(left.get(1).orElseThrow()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(40));
  }

  @Test
  void aStoreWithoutTransactionsRefusesExactlyOnce(TestCluster cluster) {
    Resource invoices = Job.annotated(new Invoices()).get(0);
    cluster.start(node -> {});

    assertThat(invoices.needsTransactions()).isTrue();
    assertThatThrownBy(() -> cluster.node(cluster.nodes().get(0)).add(invoices))
        .hasMessageContaining("invoices");
  }

  private static void trigger(TestCluster cluster, String job) {
    cluster.advance(Duration.ofSeconds(5));
    cluster.admin().trigger(job).apply();
  }

  private static JobStatus status(TestCluster cluster, String job) {
    return JobStatus.of(cluster.admin().checkpoints(job).get(0).values()).orElseThrow();
  }
}
