package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job sends 600 invoices, one a second, and its node is put in standby during the run. */
@Tag("slow")
class JobsThatReturnEarlyTest {
  private static final int INVOICES = 600;

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final AtomicInteger sent = new AtomicInteger();

  private static Job invoices(Job.Body body) {
    return Job.fixedRate("invoices", Duration.ofDays(30), body);
  }

  private void sendWhile(JobRun run, Predicate<JobRun> goesOn) {
    try {
      for (int i = 0; i < INVOICES && goesOn.test(run); i++) {
        run.activation().timer().pause(ofSeconds(1));
        sent.incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void workDespiteInterrupts(JobRun run, int seconds) {
    Instant end = run.activation().timer().now().plusSeconds(seconds);
    while (run.activation().timer().now().isBefore(end)) {
      try {
        run.activation().timer().pause(ofSeconds(1));
      } catch (InterruptedException ignored) {
        // As in a call of JDBC.
      }
    }
  }

  private JobLedger moveDuring(Job job) {
    cluster.start(node -> node.resource(job.build()));
    return move();
  }

  /** The run is asked to end after 10 s, and interrupted after 70 s. */
  private JobLedger move() {
    String home = cluster.awaitActive("invoices");
    cluster.advance(ofSeconds(10));
    cluster.admin().standby(home).apply();
    cluster.advance(ofMinutes(12));
    return ledger();
  }

  private JobLedger ledger() {
    return JobLedger.of(cluster.admin().checkpoints("invoices").get(0)).orElseThrow();
  }

  private void assertOpen(JobLedger ledger) {
    assertThat(ledger.open()).extracting(OpenTimes::reason).containsExactly(Reason.INTERRUPTED);
    assertThat(cluster.node("node1").status().warnings())
        .singleElement()
        .asString()
        .containsSubsequence(
            "may have done some or all of the work", "--open", "idempotent, set repeatInterrupted");
  }

  private static void assertTimedOut(JobLedger.Entry run) {
    assertThat(run.result()).isEqualTo(Result.FAILED);
    assertThat(run.causes().getFirst())
        .containsSubsequence("it timed out", "some or all of its work", "raise timeout");
  }

  @Test
  void aRunThatCatchesItsInterruptLeavesItsDueTimeOpen() {
    assertOpen(moveDuring(invoices(run -> sendWhile(run, any -> true))));
  }

  @Test
  void aRunThatLoopsUntilItIsAskedLeavesItsDueTimeOpen() {
    assertOpen(moveDuring(invoices(run -> sendWhile(run, own -> !own.isAskedToEnd()))));
  }

  @Test
  void aRunThatSeesItsInvalidActivationLongAfterItsInterruptLeavesItsDueTimeOpen() {
    Job.Body body =
        run -> {
          while (run.activation().isValid()) {
            workDespiteInterrupts(run, 100);
          }
        };

    assertOpen(moveDuring(invoices(body)));
  }

  @Test
  void aRunThatCatchesTheInterruptAtTheEndOfItsLeaseHasNotSucceeded() {
    // So frequent that it has no grace period of any use.
    Job job =
        Job.fixedRate("invoices", ofMinutes(1), run -> sendWhile(run, any -> sent.get() < 30));
    cluster.start(node -> node.resource(job.build()));
    cluster.await(() -> sent.get() > 0);

    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(ofSeconds(25));
    cluster.nodes().forEach(cluster::reconnect);
    cluster.advance(ofSeconds(25));

    assertThat(sent).hasValueLessThan(30);
    assertThat(ledger().open()).extracting(OpenTimes::reason).containsExactly(Reason.INTERRUPTED);
  }

  @Test
  void withRepeatInterruptedTheNextNodeSendsAllInvoices() {
    JobLedger ledger =
        moveDuring(
            invoices(run -> sendWhile(run, own -> !own.isAskedToEnd())).repeatInterrupted(true));

    assertThat(ledger.runs())
        .extracting(JobLedger.Entry::result)
        .containsExactly(Result.SUCCEEDED, Result.INTERRUPTED);
    assertThat(sent).hasValueGreaterThan(INVOICES);
  }

  public static class Streamed {
    @HaJob(value = "invoices", fixedRate = "720h")
    public CompletionStage<?> send(JobRun run) {
      CompletableFuture<Boolean> done = new CompletableFuture<>();
      var _ = run.onCancel(() -> done.complete(true));
      return done;
    }
  }

  @Test
  void aStageThatCompletesAtTheInterruptLeavesItsDueTimeOpen() {
    cluster.start(node -> Job.annotated(new Streamed()).forEach(node::resource));

    assertOpen(move());
  }

  @ParameterizedTest(name = "a run of {0} s")
  @CsvSource({"60, SUCCEEDED", "78, INTERRUPTED", "300, INTERRUPTED"})
  void aRunThatNeverLooksSucceedsOnlyIfItEndsBeforeItsInterrupt(int seconds, Result result) {
    JobLedger ledger = moveDuring(invoices(run -> workDespiteInterrupts(run, seconds)));

    assertThat(ledger.runs()).extracting(JobLedger.Entry::result).containsExactly(result);
    assertThat(ledger.runs().getFirst().causes())
        .allMatch(
            cause -> cause.contains("all of its work") && cause.contains("raise stopTimeout"));
  }

  @ParameterizedTest(name = "in a grace period: {0}")
  @ValueSource(booleans = {false, true})
  void aRunThatSwallowsItsOwnTimeoutHasFailed(boolean inGrace) {
    Job job = invoices(run -> sendWhile(run, own -> !own.isAskedToEnd())).timeout(ofSeconds(40));
    cluster.start(node -> node.resource(job.build()));
    cluster.await(() -> sent.get() > 0);

    if (inGrace) {
      cluster.nodes().forEach(cluster::cutOffFromStore);
      cluster.advance(ofSeconds(50));
      cluster.nodes().forEach(cluster::reconnect);
    }
    cluster.advance(ofMinutes(2));

    assertTimedOut(ledger().runs().getFirst());
    assertThat(ledger().open()).extracting(OpenTimes::reason).containsExactly(Reason.FAILED);
  }

  @Test
  void aRunThatIgnoresItsTimeoutDuringAStopIsRetriedAsIfItHadThrown() {
    Job job = invoices(run -> workDespiteInterrupts(run, 60)).timeout(ofSeconds(40)).retries(1);

    assertThat(moveDuring(job).runs())
        .hasSize(2)
        .allSatisfy(JobsThatReturnEarlyTest::assertTimedOut);
  }

  @ParameterizedTest
  @ValueSource(strings = {"makesUpForEarlier", "fixedDelay", "catchUp = 0"})
  void aTimeoutIsABudgetIfTheNextRunGoesOn(String option) {
    Job.Body body = run -> sendWhile(run, any -> true);
    Job job =
        switch (option) {
          case "makesUpForEarlier" -> invoices(body).makesUpForEarlier(true);
          case "fixedDelay" -> Job.fixedDelay("invoices", Duration.ofDays(30), body);
          default -> invoices(body).catchUp(0);
        };
    cluster.start(node -> node.resource(job.timeout(ofSeconds(40)).build()));

    cluster.advance(ofMinutes(1));

    assertThat(ledger().runs())
        .extracting(JobLedger.Entry::result, JobLedger.Entry::causes)
        .containsExactly(tuple(Result.SUCCEEDED, List.of("it met its timeout")));
  }

  @Test
  void aStopIsNoBudget() {
    assertOpen(moveDuring(invoices(run -> sendWhile(run, any -> true)).makesUpForEarlier(true)));
  }

  @Test
  void aRunThatSeesTheTimeOfItsStopLeavesItsDueTimeOpen() {
    assertOpen(
        moveDuring(
            invoices(run -> sendWhile(run, own -> own.activation().stopTimeLeft().isEmpty()))));
  }
}
