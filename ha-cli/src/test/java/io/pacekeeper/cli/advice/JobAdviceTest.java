package io.pacekeeper.cli.advice;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.example.Billing;
import com.example.Billing.Bank;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Follows the advice for a job that fails or hangs. Each due time must be billed once. */
@Isolated("It captures a logger that other tests use")
class JobAdviceTest extends AdviceFixture {
  private static final Duration RATE = ofMinutes(10);

  private final Billing billing = new Billing();
  private final Job job = Job.fixedRate("billing", RATE, billing).catchUp(10);

  private void startWhileTheBank(Bank behaves, Job declared) {
    billing.bank = behaves;
    cluster.start(node -> node.resource(declared.build()));
    settle();
  }

  private void assertBilledOnce(int dueTimes) {
    Instant first = Collections.min(billing.billed);
    assertThat(billing.billed)
        .containsExactlyInAnyOrderElementsOf(
            Stream.iterate(first, due -> due.plus(RATE)).limit(dueTimes).toList());
  }

  @Test
  void onlyTheLastAttemptIsAnErrorAndTheHistorySaysWhereItThrew() throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(Job.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(log);
    try {
      startWhileTheBank(Bank.REFUSES, job.retries(1));
      cluster.advance(ofMinutes(3));
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }

    assertThat(log.list)
        .filteredOn(event -> event.getThrowableProxy() != null)
        .extracting(ILoggingEvent::getLevel)
        .containsExactly(Level.WARN, Level.ERROR);
    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .allMatch(line -> line.startsWith("job=billing "))
        .anyMatch(line -> line.matches(".*has open due times: .*pk job run billing --open.*"));
    assertThat(follow("pk job history", status()))
        .contains("the bank said no, at com.example.Billing.charge(Billing.java:");

    billing.bank = Bank.ANSWERS;
    follow("pk job run", alert("PacekeeperJobOpen", "billing"));
    assertBilledOnce(1);
  }

  @Test
  void theAlertForAFailedRunBillsItsDueTimeAndNoOther() throws IOException {
    startWhileTheBank(Bank.REFUSES, job);
    billing.bank = Bank.ANSWERS;
    String alert = alert("PacekeeperJobFailed", "billing");

    String history = follow("pk job history", alert, "--json");
    follow("pk job run", alert, new ObjectMapper().readTree(history).at("/open/0/first").asText());

    assertBilledOnce(1);
  }

  @Test
  void eachAdviceToRunADueTimeFirstWarnsOfTheEarlierAttempt() throws IOException {
    startWhileTheBank(Bank.REFUSES, job);
    billing.bank = Bank.ANSWERS;

    assertThat(
            List.of(
                status(),
                done("job history billing"),
                alert("PacekeeperJobOpen", "billing"),
                alert("PacekeeperJobFailed", "billing")))
        .allSatisfy(text ->
            assertThat(text.split("pk job run", 2)[0])
                .contains("attempt may have done some or all of the work"));
    follow("pk job run", status());
  }

  public class Unfinished {
    @HaJob(value = "billing", fixedRate = "10min")
    public CompletionStage<?> bill(JobRun run) throws Exception {
      if (billing.bank == Bank.HANGS) {
        return new CompletableFuture<>();
      }
      billing.run(run);
      return CompletableFuture.completedStage(true);
    }
  }

  @Test
  void aRunWhoseStageNeverCompletesIsEndedByFencing() {
    billing.bank = Bank.HANGS;
    cluster.start(node -> Job.annotated(new Unfinished()).forEach(node::resource));
    String home = cluster.awaitActive("billing");
    cluster.advance(ofMinutes(16));
    billing.bank = Bank.ANSWERS;

    assertThat(virtual.pk(Advice.advised("pk fence node", status(), "--wait=1ms")).out())
        .contains("will be fenced");
    assertThatThrownBy(() -> cluster.advance(ofMinutes(3)))
        .hasMessageContaining(home + " would have halted");
    cluster.restart(home);
    cluster.advance(ofMinutes(2));
    follow("pk job run", status());

    assertBilledOnce(3);
  }

  @Test
  void openDueTimesThatNobodyNeedsAreDropped() {
    startWhileTheBank(Bank.REFUSES, job);
    billing.bank = Bank.ANSWERS;

    assertThat(status()).containsSubsequence("if they need not run", "pk resource cleanup");
    follow("pk resource cleanup", status());

    assertThat(billing.billed).isEmpty();
  }

  private void failTheJobWithAnOpenDueTime() {
    startWhileTheBank(Bank.REFUSES, job);
    cluster
        .node(cluster.awaitActive("billing"))
        .activation("billing")
        .orElseThrow()
        .failed("no store");
    cluster.advance(ofMinutes(1));
    billing.bank = Bank.ANSWERS;
  }

  @Test
  void clearingAFailedOperationOfAJobKeepsItsOpenDueTimes() {
    failTheJobWithAnOpenDueTime();

    done("resource refresh billing");
    follow("pk job run", status());

    assertBilledOnce(1);
  }

  @Test
  void theOpenDueTimesOfAJobComeBeforeItsFailedOperation() {
    failTheJobWithAnOpenDueTime();

    follow("pk job run", status());
    assertBilledOnce(1);

    follow("pk resource refresh", status());
  }

  @Test
  void aHungRunIsLocatedAndEndedAndItsJobGoesOn() throws IOException {
    startWhileTheBank(Bank.HANGS, job);
    billing.bank = Bank.ANSWERS;
    cluster.advance(ofMinutes(16));
    String status = status();
    assertThat(status).contains("its thread is at com.example.Billing.charge(Billing.java:");
    assertThat(follow("pk job list", alert("PacekeeperJobOverdue", "billing")))
        .contains("no result yet");

    follow("pk job pause", status);
    follow("pk job resume", status);
    follow("pk job run", status());

    assertThat(billing.billed).hasSizeGreaterThan(1);
    assertBilledOnce(billing.billed.size());
  }

  @Test
  void aPauseHidesNoRunThatStillHangsAndFencingEndsIt() {
    startWhileTheBank(Bank.IGNORES_AN_INTERRUPT, job.stopTimeout(Duration.ofSeconds(10)));
    String home = cluster.awaitActive("billing");
    billing.bank = Bank.ANSWERS;
    cluster.advance(ofMinutes(16));

    done("job pause billing");
    for (int i = 0; i < 10; i++) {
      assertThat(status()).contains("Health: degraded");
      settle();
    }

    // This command waits in real time, in which these nodes do nothing.
    assertThat(virtual.pk(Advice.advised("pk fence node", status(), "--wait=1ms")).out())
        .contains("will be fenced");
    assertThatThrownBy(() -> cluster.advance(ofMinutes(3)))
        .hasMessageContaining(home + " would have halted");
    cluster.restart(home);
    cluster.advance(ofMinutes(11));
    assertThat(done("job history billing")).contains("interrupted", "is not counted yet");
    done("job resume billing");
    cluster.advance(ofMinutes(3));
    follow("pk job run", status());

    assertBilledOnce(4);
  }

  @Test
  void aRunThatIgnoresItsTimeoutIsEndedByFencing() {
    startWhileTheBank(Bank.IGNORES_AN_INTERRUPT, job.timeout(Duration.ofSeconds(10)));
    String home = cluster.awaitActive("billing");
    billing.bank = Bank.ANSWERS;
    cluster.advance(ofMinutes(1));

    assertThat(virtual.pk(Advice.advised("pk fence node", status(), "--wait=1ms")).out())
        .contains("will be fenced");
    assertThatThrownBy(() -> cluster.advance(ofMinutes(3)))
        .hasMessageContaining(home + " would have halted");
    cluster.restart(home);
    cluster.advance(ofMinutes(3));
    follow("pk job run", status());

    assertBilledOnce(1);
  }

  @Test
  void theRunOfALostJvmIsConfirmedOverWhileItsSuccessorStaysOnline() {
    startWhileTheBank(Bank.HANGS, job);
    String home = cluster.awaitActive("billing");
    billing.bank = Bank.ANSWERS;
    cluster.crash(home);
    cluster.advance(ofMinutes(1));
    cluster.restart(home);
    settle();

    assertThat(status()).contains("even if a new one is online as " + home);
    assertThat(follow("pk fence confirm", status())).contains("is now confirmed over");
    cluster.awaitActive("billing");
    settle();
    follow("pk job run", status());

    assertBilledOnce(1);
  }

  @Test
  void theAnswersOfCommandsUseTheWordsOfJobs() {
    startWhileTheBank(Bank.REFUSES, job);
    billing.bank = Bank.ANSWERS;

    assertThat(follow("pk job history", follow("pk job run", status()))).contains("succeeded");
    assertThat(done("job pause billing")).startsWith("billing is now paused");
    assertThat(done("job resume billing")).startsWith("billing is no longer paused");
    cluster.rollOut(node -> {});
    settle();
    assertThat(done("job list")).startsWith("The cluster has no jobs");
  }

  @Test
  void theHistorySaysWhyAFailingJobHasMoved() {
    startWhileTheBank(Bank.REFUSES, job);
    cluster.advance(ofMinutes(35));

    assertThat(done("history")).containsPattern("billing moves from .* after failed runs");
    billing.bank = Bank.ANSWERS;
    follow("pk job run", status());
  }

  @Test
  void aPausedJobThatHasNotStoppedRunsOnlyAfterItIsResumed() {
    startWhileTheBank(Bank.REFUSES, job);
    billing.bank = Bank.ANSWERS;
    done("maintenance on");
    done("job pause billing");

    follow("pk job resume", said("job run billing"));
    done("maintenance off");
    done("job run billing");

    assertBilledOnce(1);
  }

  @Test
  void aLeavingNodeSaysThatItWaitsForTheRun() {
    startWhileTheBank(Bank.HANGS, job.stopTimeout(ofMinutes(2)));
    String home = cluster.awaitActive("billing");
    billing.bank = Bank.ANSWERS;

    // On the thread of the test, leave() would let the time pass until the node has left.
    HaNode node = cluster.node(home);
    var _ = node.activation("billing").orElseThrow().timer().schedule(Duration.ZERO, node::leave);
    settle();

    assertThat(status().lines().limit(2))
        .containsExactly(
            home + " is leaving, and waits for the stop of billing.",
            "A job stops only when its run has ended. If that lasts, see the log of " + home + ".");
    assertThat(status()).doesNotContain("being started or stopped");
    cluster.advance(ofMinutes(4));
    cluster.restart(home);
    follow("pk job run", status());
  }
}
