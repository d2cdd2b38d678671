package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that reads its due time works on that period, so no later run makes up for it. */
@Tag("slow")
class JobsOfPeriodsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<Instant> billed = new CopyOnWriteArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();
  private volatile boolean reads = true;
  private volatile boolean fails;

  private void bill(JobRun run) throws Exception {
    runs.incrementAndGet();
    if (fails) {
      throw new IOException("the bank said no");
    }
    Instant period = reads ? run.dueTime() : Instant.EPOCH;
    run.activation().timer().pause(ofSeconds(2));
    billed.add(period);
  }

  private Job every(int minutes) {
    return Job.fixedRate("billing", ofMinutes(minutes), this::bill);
  }

  private void start(Job job) {
    cluster.start(node -> node.resource(job.build()));
    cluster.await(() -> runs.get() == 1);
    cluster.advance(ofSeconds(1));
  }

  private JobLedger ledger() {
    return JobLedger.of(cluster.admin().checkpoints("billing").get(0)).orElseThrow();
  }

  private List<String> warnings() {
    return cluster.node(cluster.awaitActive("billing")).status().warnings();
  }

  private void failOnceAndSucceed() {
    cluster.advance(ofSeconds(5));
    fails = true;
    assertThat(cluster.advanceToNextRun("billing").result()).isEqualTo(Result.FAILED);
    fails = false;
    assertThat(cluster.advanceToNextRun("billing").result()).isEqualTo(Result.SUCCEEDED);
  }

  private void missTwoAndCatchUpOne(int period) {
    cluster.admin().disable("billing").applyAndWait(ofMinutes(1));
    cluster.advance(ofMinutes(3L * period).plusSeconds(10));
    cluster.admin().enable("billing").applyAndWait(ofMinutes(1));
    cluster.advance(ofSeconds(10));
  }

  @Test
  void aFailedPeriodStaysOpenUntilSomebodyRunsIt() {
    start(every(10));

    failOnceAndSucceed();

    assertThat(warnings()).singleElement().asString().contains("--open", "makesUpForEarlier");
    cluster.admin().runJob("billing").open().applyAndWait(ofMinutes(1));
    assertThat(billed).hasSize(3).doesNotHaveDuplicates();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void theFirstReadingCountsBeforeItsOwnSuccessDropsAnything() {
    fails = true;
    start(every(10));
    fails = false;

    cluster.advanceToNextRun("billing");

    assertThat(ledger().open()).extracting(OpenTimes::reason).containsExactly(Reason.FAILED);
  }

  @Test
  void theMarkSurvivesACrashOfTheRunThatHasSetIt() {
    start(every(10));
    reads = false;

    cluster.crash(cluster.awaitActive("billing"));
    cluster.advance(ofMinutes(11));

    assertThat(billed).containsExactly(Instant.EPOCH);
    assertThat(ledger().open()).extracting(OpenTimes::reason).containsExactly(Reason.INTERRUPTED);
  }

  @ParameterizedTest(name = "every {0} minutes")
  @CsvSource({"5, 2, 0", "4, 0, 2"})
  void missedPeriodsOfAtLeastFiveMinutesStayOpen(int period, int open, int skipped) {
    start(Job.cron("billing", "0 */" + period + " * * * *", ZoneOffset.UTC, this::bill));

    missTwoAndCatchUpOne(period);

    assertThat(billed).hasSize(2);
    assertThat(ledger().openCount()).isEqualTo(open);
    assertThat(ledger().skippedCount()).isEqualTo(skipped);
    assertThat(warnings())
        .hasSize(open == 0 ? 0 : 1)
        .allSatisfy(text -> assertThat(text).containsSubsequence("with another id", "--open"));
  }

  @Test
  void aCleanupOfTheJobEndsTheMark() {
    start(every(10));
    reads = false;
    failOnceAndSucceed();
    assertThat(ledger().openCount()).isEqualTo(1);

    cluster.admin().cleanup("billing").applyAndWait(ofMinutes(1));
    failOnceAndSucceed();

    assertThat(ledger().openCount()).isZero();
  }

  public class WithAKey {
    @HaJob(value = "billing", fixedRate = "10min", makesUpForEarlier = true)
    public void poll(JobRun run) throws Exception {
      bill(run);
    }
  }

  @Test
  void theOptionThatTheWarningNamesEndsItWithTheNextSuccess() {
    start(every(10));
    failOnceAndSucceed();

    cluster.rollOut(node -> Job.annotated(new WithAKey()).forEach(node::resource));
    missTwoAndCatchUpOne(10);

    assertThat(ledger().skippedCount()).isEqualTo(2);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void theOptionTakesNothingFromAHigherCatchUp() {
    start(every(10).catchUp(2).makesUpForEarlier(true));

    failOnceAndSucceed();

    assertThat(ledger().openCount()).isEqualTo(1);
  }

  @Test
  void theOptionIsRefusedWithExactlyOnce() {
    assertThatIllegalArgumentException()
        .isThrownBy(every(10).exactlyOnce(true).makesUpForEarlier(true)::build)
        .withMessageContaining("leave makesUpForEarlier out");
  }

  @ParameterizedTest
  @ValueSource(strings = {"never reads", "fixedDelay", "catchUp = 0"})
  void aLaterRunOfAnyOtherJobMakesUpForEarlierOnes(String kind) {
    reads = !kind.equals("never reads");
    start(
        kind.equals("fixedDelay")
            ? Job.fixedDelay("billing", ofMinutes(10), this::bill)
            : every(10).catchUp(reads ? 0 : 1));

    failOnceAndSucceed();
    missTwoAndCatchUpOne(10);

    assertThat(ledger().openCount()).isZero();
    assertThat(warnings()).isEmpty();
  }
}
