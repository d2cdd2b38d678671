package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Setbacks;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator asks for runs, and learns what came of them. */
@Tag("slow")
class JobRequestsTest {
  private static final Duration WAIT = ofMinutes(5);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<Instant> failed = new CopyOnWriteArrayList<>();
  private final List<Instant> billed = new CopyOnWriteArrayList<>();
  private volatile Predicate<JobRun> fails = run -> false;
  private volatile Duration length = Duration.ZERO;

  private void start(UnaryOperator<Job> options) {
    Job job =
        Job.fixedRate(
            "billing",
            ofMinutes(2),
            run -> {
              run.activation().timer().pause(length);
              if (fails.test(run)) {
                failed.add(run.dueTime());
                throw new IllegalStateException("not billed", new IOException("no disk"));
              }
              billed.add(run.dueTime());
            });
    cluster.start(node ->
        node.resource(options.apply(job.catchUp(20)).build())
            .resource(Resource.whileOpen("ledger", activation -> () -> {}).build()));
    cluster.await(() -> !failed.isEmpty() || !billed.isEmpty());
    cluster.advance(ofSeconds(1));
  }

  /** Returns so many open due times, after which the job has succeeded once. */
  private List<Instant> startWithOpen(int count) {
    fails = run -> failed.size() < count;
    start(job -> job);
    while (billed.isEmpty()) {
      cluster.advanceToNextRun("billing");
    }
    billed.clear();
    assertThat(ledger().openCount()).isEqualTo(count);
    return List.copyOf(failed);
  }

  private Change.Run run() {
    return cluster.admin().runJob("billing");
  }

  private JobLedger ledger() {
    return JobLedger.of(cluster.admin().checkpoints("billing").get(0)).orElseThrow();
  }

  @Test
  void withoutAWaitTheAnswerIsThatTheRunHasBegun() {
    start(job -> job);
    length = ofSeconds(20);

    assertThat(run().apply().messages()).singleElement().asString().endsWith("has begun");
    assertThat(billed).hasSize(1);
  }

  @Test
  void theWaitOfATriggerEndsWhenTheRunHasBegun() {
    start(job -> job);
    length = ofSeconds(20);

    cluster.admin().trigger("billing").applyAndWait(WAIT);

    assertThat(billed).hasSize(1);
  }

  @Test
  void aWaitFollowsTheRetriesOfTheRun() {
    start(job -> job.retries(1));
    fails = run -> run.attempt() == 1;

    assertThat(String.join("\n", run().applyAndWait(WAIT).messages()))
        .containsSubsequence("has begun", "failed on node", "no disk", "attempt 2: succeeded");
    assertThat(billed).hasSize(2);
  }

  @Test
  void aWaitEndsWithTheCauseOfAFailure() {
    start(job -> job);
    fails = run -> true;

    assertThatThrownBy(() -> run().applyAndWait(WAIT))
        .hasMessageContaining("did not succeed")
        .hasMessageEndingWith("not billed; caused by java.io.IOException: no disk");
  }

  @Test
  void aRunGoesOnAfterTheTimeoutOfTheWait() {
    start(job -> job);
    length = ofSeconds(20);

    assertThatThrownBy(() -> run().applyAndWait(ofSeconds(5)))
        .hasMessageContainingAll("stopped waiting after 5s", "has no result yet");

    cluster.await(() -> billed.size() == 2);
  }

  @Test
  void oneOpenDueTimeRunsOnce() {
    Instant second = startWithOpen(3).get(1);

    assertThat(run().due(second).applyAndWait(WAIT).messages().get(0))
        .endsWith("the run of billing for " + second + " will follow: see pk job history billing");
    assertThatThrownBy(() -> run().due(second).apply()).hasMessageContaining("open");

    assertThat(billed).containsExactly(second);
    assertThat(ledger().openCount()).isEqualTo(2);
  }

  @Test
  void aWaitSeesMoreRunsThanTheLedgerHolds() {
    List<Instant> open = startWithOpen(13);
    length = ofSeconds(1);

    assertThat(run().open().applyAndWait(WAIT).messages())
        .filteredOn(line -> line.contains("succeeded"))
        .hasSize(13);
    assertThat(billed).isEqualTo(open);
  }

  @Test
  void runsThatAreTooQuickToBeSeenSucceedIfTheirTimesAreClosed() {
    List<Instant> open = startWithOpen(13);

    run().open().applyAndWait(WAIT);

    assertThat(billed).isEqualTo(open);
  }

  @Test
  void aFailureThatIsTooQuickToBeSeenFailsTheWait() {
    List<Instant> open = startWithOpen(13);
    fails = run -> run.dueTime().equals(open.get(0));

    assertThatThrownBy(() -> run().open().applyAndWait(WAIT))
        .hasMessageStartingWith("1 of 13 runs of billing did not succeed");
  }

  @Test
  void oneFailureAmongTheOpenDueTimesFailsTheWait() {
    List<Instant> open = startWithOpen(3);
    fails = run -> run.dueTime().equals(open.get(0));

    assertThatThrownBy(() -> run().open().applyAndWait(WAIT))
        .hasMessageContainingAll("1 of 3 runs", open.get(0).toString(), "no disk");
    assertThat(billed).isEqualTo(open.subList(1, 3));
  }

  @Test
  void aWaitGoesOnAfterAMove() {
    List<Instant> open = startWithOpen(3);
    length = ofSeconds(10);
    CompletableFuture<?> waiting = run().open().applyAndWaitAsync(WAIT).toCompletableFuture();
    cluster.await(() -> !billed.isEmpty());

    cluster.admin().standby(cluster.awaitActive("billing")).apply();

    cluster.await(waiting::isDone);
    assertThat(waiting).isCompleted();
    assertThat(billed).isEqualTo(open);
  }

  @Test
  void whatACleanupHasDroppedIsNoSuccess() {
    startWithOpen(3);
    length = ofSeconds(10);
    CompletableFuture<?> waiting = run().open().applyAndWaitAsync(WAIT).toCompletableFuture();
    cluster.advance(ofSeconds(5));

    cluster.admin().cleanup("billing").apply();

    cluster.await(waiting::isDone);
    assertThatThrownBy(waiting::join).hasMessageContaining("2 of 3 runs of billing left no result");
  }

  @Test
  void aServiceIsRefused() {
    start(job -> job);

    assertThatThrownBy(() -> cluster.admin().runJob("ledger").open().apply())
        .isInstanceOf(ChangeRefusedException.class)
        .hasMessageStartingWith("ledger is no job");
  }

  @Test
  void theRunOfAJobThatIsNotActiveIsShownAsInterrupted() {
    start(job -> job);
    length = ofSeconds(20);
    run().apply();
    SavedCheckpoints running = cluster.admin().checkpoints("billing").get(0);
    cluster.admin().disable("billing").applyAndWait(WAIT);

    var job = cluster.node("node1").status().resources().get(0);

    assertThat(JobHistory.of(job, running, cluster.node("node1").status()).ledger().runs())
        .extracting(JobLedger.Entry::result)
        .containsExactly(Result.INTERRUPTED, Result.SUCCEEDED);
  }

  @Test
  void whatAnOlderNodeHasWithheldIsShownAsOpen() {
    start(job -> job);
    Instant first = Instant.EPOCH;
    Withheld times = new Withheld(first, first.plus(ofMinutes(4)));
    JobStatus status =
        new JobStatus(
            "every 2m",
            first.plus(ofMinutes(6)),
            null,
            null,
            null,
            0,
            Setbacks.NONE.withholding(times));
    SavedCheckpoints stored =
        new SavedCheckpoints("billing", OptionalInt.empty(), status.toCheckpoints(), first, null);
    var job = cluster.node("node1").status().resources().get(0);

    assertThat(JobHistory.of(job, stored, cluster.node("node1").status()).ledger().open())
        .containsExactly(
            new OpenTimes(first, times.last(), 3, Reason.WITHHELD, 0, false, "every 2m"));
  }

  @Test
  void onlyACleanupThatNamesTheJobDropsItsOpenDueTimes() {
    fails = run -> true;
    start(job -> job.resource(it -> it.group("office", 1)));
    cluster.advanceToNextRun("billing");

    cluster.admin().cleanupAll().apply();
    cluster.admin().cleanup("office").apply();
    cluster.advance(ofSeconds(1));
    assertThat(ledger().openCount()).isEqualTo(2);

    assertThat(cluster.admin().cleanup("billing").apply().messages())
        .anyMatch(text -> text.contains("dropped 2 open due times of billing"));
    cluster.await(() -> ledger().openCount() == 0);
  }
}
