package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator does with a job: run it on request, hurry its retry, or end its run. */
class ManualJobsTest {
  private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<Instant> runs = new CopyOnWriteArrayList<>();
  private volatile boolean fails;

  @AfterEach
  void close() {
    cluster.close();
  }

  private Job job(String cron) {
    return Job.cron("report", cron, ZoneOffset.UTC, this::work);
  }

  private void work(JobRun run) throws IOException {
    runs.add(run.dueTime());
    if (fails) {
      throw new IOException("no answer");
    }
  }

  private void start(Job job) {
    cluster.start(node -> node.resource(job.build()));
    cluster.awaitActive("report");
  }

  private void deploy(Job job) {
    cluster.rollOut(node -> node.resource(job.build()));
    cluster.awaitActive("report");
  }

  private void request() {
    cluster.admin().runJob("report").applyAndWait(ofMinutes(1));
  }

  private JobLedger ledger() {
    return JobLedger.of(cluster.admin().checkpoints("report").get(0)).orElseThrow();
  }

  private List<String> warnings() {
    return cluster.node("node1").status().warnings();
  }

  @Test
  void aManualJobRunsOnlyOnRequestAlsoAfterAFailover() {
    start(job("@manual"));
    cluster.advance(ofMinutes(10));
    assertThat(runs).isEmpty();
    assertThat(warnings()).isEmpty();

    request();
    String home = cluster.awaitActive("report");
    cluster.crash(home);
    cluster.awaitMove("report", home);
    cluster.advance(ofMinutes(10));
    assertThat(runs).hasSize(1);

    request();
    assertThat(runs).hasSize(2).isSorted();
    assertThat(JobStatus.of(cluster.admin().checkpoints("report").get(0).values()))
        .map(JobStatus::nextDue)
        .contains(Instant.parse("9999-01-01T00:00:00Z"));
  }

  @Test
  void aManualRunThatHangsWarnsAfterFiveMinutes() {
    start(Job.cron("report", "@manual", run -> run.activation().timer().pause(ofMinutes(7))));
    cluster.admin().runJob("report").apply();

    cluster.advance(ofMinutes(4));
    assertThat(warnings()).isEmpty();
    cluster.advance(ofMinutes(2));
    assertThat(warnings()).singleElement().asString().contains("has not ended", "a timeout");
    cluster.advance(ofMinutes(2));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aTestCannotWaitForItsNextRun() {
    start(job("@manual"));

    assertThatIllegalStateException()
        .isThrownBy(() -> cluster.advanceToNextRun("report"))
        .withMessageContaining("runs only on request");
  }

  @Test
  @Tag("slow")
  void theRetryOfAScheduledRunSurvivesTheChangeToManual() {
    fails = true;
    start(job("@hourly").retries(1).retryDelay(ofMinutes(90)));
    Instant due = cluster.advanceToNextRun("report").dueTime();

    deploy(job("@manual").retries(1).retryDelay(ofMinutes(90)));
    cluster.advance(ofHours(3));

    assertThat(runs).containsExactly(due, due);
    assertThat(ledger().openCount()).isOne();
  }

  @Test
  @Tag("slow")
  void anOpenDueTimeStaysAndALaterScheduleCatchesUpNothing() {
    fails = true;
    start(job("@hourly").catchUp(10));
    Instant failed = cluster.advanceToNextRun("report").dueTime();
    fails = false;

    deploy(job("@manual").catchUp(10));
    cluster.advance(ofHours(3));
    assertThat(ledger().openCount()).isOne();
    deploy(job("@hourly").catchUp(10));
    cluster.advanceToNextRun("report");

    assertThat(runs).containsExactly(failed, failed.plus(ofHours(4)));
    assertThat(ledger().skipped()).isEmpty();
  }

  @Test
  void theStatusWarnsWhileARetryHoldsDueTimesBackAndItsAdviceHelps() {
    fails = true;
    start(job("0 * * * * *").retries(1).retryDelay(ofHours(1)));
    cluster.advanceToNextRun("report");
    fails = false;

    cluster.advance(ofSeconds(350));
    assertThat(warnings()).isEmpty();
    cluster.advance(ofSeconds(80));
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("holds due times back for a retry", "pk job run report");

    request();
    cluster.advance(ofSeconds(5));
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aRestartInterruptsAStuckRunAfterTheStopTimeout() {
    start(
        Job.cron("report", "@manual", run -> run.activation().timer().pause(ofDays(1)))
            .stopTimeout(ofSeconds(30)));
    cluster.admin().trigger("report").apply();
    cluster.advance(ofMinutes(1));

    cluster.admin().restart("report").applyAndWait(ofMinutes(2));

    JobLedger.Entry run = ledger().runs().get(0);
    assertThat(run.result()).isEqualTo(JobStatus.Result.INTERRUPTED);
    assertThat(run.duration().orElseThrow()).isBetween(ofSeconds(90), ofSeconds(95));
  }
}
