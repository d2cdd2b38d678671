package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobLedger.Span;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job runs at three, and then misses due times. Each of them runs, or is in the ledger. */
class MissedDueTimesTest {
  private static JobBench ranAtThree(JobRules rules) {
    JobBench job = new JobBench(rules);
    job.passUntil(0).takeRuns();
    return job;
  }

  private static JobBench backAt(long minute, JobBench job) {
    job.startAt(minute);
    return job.passUntil(minute);
  }

  private static JobRules cron(String expression, int catchUp, boolean exactlyOnce) {
    return rules(CronSchedule.parse(expression, ZoneOffset.UTC), catchUp, 0, exactlyOnce);
  }

  @Test
  void withExactlyOnceWhatIsNotMadeUpIsOpenUntilItIsRun() {
    JobBench job = backAt(190, ranAtThree(hourly(1, true)));

    assertThat(job.takeRuns()).containsExactly(180);
    assertThat(job.ledger().open()).extracting(OpenTimes::reason).containsExactly(Reason.MISSED);
    assertThat(job.warning.text("billing", "")).contains("pk job run billing --open", "catchUp");

    job.request(null);

    assertThat(job.takeRuns()).containsExactly(60, 120);
    assertThat(job.warning).isEqualTo(JobWarning.NONE);
  }

  @ParameterizedTest
  @CsvSource({"1, false, 2, 2", "0, false, 3, 1", "0, true, 3, 1"})
  void anotherJobNotesWhatItSkipsWithoutAWarningOrAFurtherWrite(
      int catchUp, boolean exactlyOnce, long skipped, int saves) {
    JobBench job = ranAtThree(hourly(catchUp, exactlyOnce));
    job.saves = 0;

    assertThat(backAt(190, job).ledger().skipped())
        .containsExactly(new Span(at(60), at(60 * skipped), skipped));
    assertThat(job.warning).isEqualTo(JobWarning.NONE);
    assertThat(job.saves).isEqualTo(saves);
  }

  @Test
  void theOldestSpansAreJoinedAndTheSumStays() {
    JobBench job = ranAtThree(hourly(1, false));
    for (long i = 1; i <= 30; i++) {
      backAt(120 * i, job);
    }

    assertThat(job.ledger().skipped()).hasSize(10);
    assertThat(job.ledger().skippedCount()).isEqualTo(30);
  }

  @Test
  void millionsOfMissedTimesAreAllCounted() {
    JobBench job = ranAtThree(rules(new Schedule.Rate(Duration.ofSeconds(1)), 1, 0, true));

    assertThat(backAt(100_000, job).ledger().openCount()).isEqualTo(5_999_999);
  }

  @Test
  void aCleanupAndALaterSuccessNoteWhatTheyDrop() {
    JobBench billing = backAt(190, ranAtThree(hourly(1, true)));
    billing.cleanUp();
    JobBench report = ranAtThree(hourly(1, false));
    report.failAt(60, 120);

    assertThat(billing.ledger().dropped())
        .containsExactly(new Span(at(60), at(120), 2))
        .isEqualTo(report.passUntil(180).ledger().dropped());
  }

  @Test
  void timesUpToARestoreAreWithheldAndLaterOnesAreMissed() {
    JobBench job = ranAtThree(hourly(1, true));
    job.restoredAt = at(120);
    job.restoredApartAt = at(120);

    assertThat(backAt(250, job).ledger().open())
        .extracting(OpenTimes::first, OpenTimes::last, OpenTimes::reason)
        .containsExactly(
            tuple(at(60), at(120), Reason.WITHHELD), tuple(at(180), at(180), Reason.MISSED));
  }

  @Test
  void aTriggerTakesOnlyAWithheldTimeThatCatchUpWouldHaveRun() {
    JobBench job = ranAtThree(hourly(1, true));
    job.restoredAt = at(190);
    job.restoredApartAt = at(190);

    backAt(200, job).trigger();

    assertThat(job.takeRuns()).containsExactly(180);
  }

  @Test
  void aPeriodThatWasTurnedOffOpensNothing() {
    JobBench job = ranAtThree(hourly(1, true));
    job.off = new JobHost.TurnedOff(at(70), at(250));

    assertThat(backAt(370, job).open()).containsExactly(at(60), at(300));
  }

  @Test
  void aNewScheduleOpensWhatTheOldOneHasMissed() {
    JobBench job = ranAtThree(hourly(1, true));
    job.rules = cron("0 2 * * *", 1, true);

    assertThat(backAt(130, job).open()).containsExactly(at(60), at(120));
  }

  @Test
  void afterARestoreANewScheduleWithholdsThem() {
    JobBench job = ranAtThree(hourly(1, true));
    job.rules = cron("0 2 * * *", 1, true);
    job.restoredAt = at(125);
    job.restoredApartAt = at(125);

    assertThat(backAt(130, job).ledger().open())
        .extracting(OpenTimes::reason)
        .containsExactly(Reason.WITHHELD);
  }

  @Test
  void aDenserScheduleOpensNoTimeThatWasNeverDue() {
    JobBench job = ranAtThree(hourly(1, true));
    job.rules = cron("* * * * *", 1, true);

    assertThat(backAt(130, job).open()).containsExactly(at(60), at(120));
    assertThat(job.takeRuns()).containsExactly(130);
  }

  @Test
  void aPeriodThatTheNewScheduleMakesUpIsNotOwedTwice() {
    JobBench job = ranAtThree(hourly(1000, true));
    job.rules = cron("0 */2 * * *", 1000, true);

    assertThat(backAt(190, job).takeRuns()).containsExactly(60, 180);
    assertThat(job.open()).isEmpty();
    assertThat(job.ledger().skipped()).containsExactly(new Span(at(120), at(120), 1));
  }

  @ParameterizedTest(name = "the job moves meanwhile: {0}")
  @ValueSource(booleans = {false, true})
  void theWaitForALostRunMakesNoRunTooLate(boolean moves) {
    JobBench job = ranAtThree(hourly(0, false));
    job.restoredAt = at(58);
    job.sinceLostLeases = Duration.ZERO;
    job.passUntil(65);
    if (moves) {
      job.startAt(65);
    }
    assertThat(job.passUntil(69).warning).isEqualTo(JobWarning.LOST_RUN);

    job.sinceLostLeases = null;

    assertThat(job.passUntil(70).takeRuns()).containsExactly(60);
    assertThat(backAt(122, job).takeRuns()).as("a run that is late for no such wait").isEmpty();
  }

  @ParameterizedTest(
      name = "waits from {0} to 65, crashes: {1}, starts again at {2}: runs {3} times")
  @CsvSource({
    "59, false, 66, 1",
    "59, false, 67, 0",
    "62, false, 65, 0",
    "59, true, 66, 1",
    "59, true, 67, 0",
    "62, true, 65, 0"
  })
  void aRunThatLosesItsNodeWhileItWaitsOnTimeHasAnotherMinute(
      int from, boolean crashes, int back, int runs) {
    JobBench job = ranAtThree(hourly(0, false));
    job.hasRoom = false;
    backAt(from, job).passUntil(65);
    if (!crashes) {
      job.stop();
    }
    job.hasRoom = true;

    assertThat(backAt(back, job).takeRuns()).hasSize(runs);
    assertThat(job.ledger().skippedCount()).isEqualTo(1 - runs);
  }

  @ParameterizedTest(name = "held from {0} to 65, and starts at {1}: runs {2} times")
  @CsvSource({"58, 66, 1", "58, 67, 0", "62, 65, 0"})
  void aHoldThatAnAdministratorEndsMakesNoRunTooLate(int from, int back, int runs) {
    JobBench job = ranAtThree(hourly(0, true));
    job.restoredAt = at(from);
    job.waitsEndedAt = at(65);

    assertThat(backAt(back, job).takeRuns()).hasSize(runs);
  }

  @ParameterizedTest(name = "catchUp {0}: {1} writes in two minutes")
  @CsvSource({"0, 8", "1, 0"})
  void onlyARunThatCanBeTooLateWritesWhileItWaits(int catchUp, int writes) {
    JobBench job = ranAtThree(hourly(catchUp, false));
    job.hasRoom = false;
    job.saves = 0;

    assertThat(job.passUntil(62).saves).isEqualTo(writes);
  }

  @Test
  void aRunKeepsItsTurnIfRoomComesWhileItStoresItsWait() {
    JobBench job = ranAtThree(hourly(0, false));
    job.hasRoom = false;
    job.storeAnswers = false;

    job.passUntil(62).permitAfter(Duration.ofMinutes(2));
    assertThat(job.takeRuns()).as("before the store has the run").isEmpty();
    job.answerSave();

    assertThat(job.takeRuns()).containsExactly(60);
  }

  @ParameterizedTest(name = "{0} of five minutes were for room, the rest a pause: runs {1} times")
  @CsvSource({"5, 1", "0, 0"})
  void aPauseIsNoWaitThatWeImpose(int forRoom, int runs) {
    JobBench job = ranAtThree(hourly(0, false));
    job.hasRoom = false;

    job.passUntil(65).permitAfter(Duration.ofMinutes(forRoom));

    assertThat(job.takeRuns()).hasSize(runs);
  }

  @ParameterizedTest(name = "a cleanup ends it: {0}")
  @ValueSource(booleans = {false, true})
  void theDelayAfterCrashesMakesNoRunTooLate(boolean cleanup) {
    JobBench job = ranAtThree(hourly(0, false));
    job.work = run -> JobBench.Work.HANGS;
    for (int hour = 1; hour <= 5; hour++) {
      job.passUntil(60L * hour + 5).startAt(60L * hour + 59);
    }

    assertThat(job.passUntil(362).takeRuns()).endsWith(300);
    if (cleanup) {
      job.cleanUp();
    }
    assertThat(job.passUntil(363).takeRuns()).containsExactly(360);
  }

  @Test
  void whatAClockThatWasAheadHasOpenedIsNotToRunBeforeItsTime() {
    JobBench job = backAt(10, backAt(190, ranAtThree(hourly(1, true))));

    assertThat(job.warning.text("billing", ""))
        .contains("a clock was ahead")
        .doesNotContain("--open");

    job.passUntil(120).request(null);

    assertThat(job.passUntil(240).takeRuns()).containsExactly(180, 60, 120, 240);
  }

  private static JobBench followTheAdviceAfterAClockWasAhead(JobRules rules) {
    JobBench job = backAt(130, ranAtThree(rules));
    if (JobWarning.remedyForClock(rules, "billing").contains("pk checkpoint reset billing")) {
      job.stored = new JobRecord(Map.of(), List.of());
    }
    return backAt(10, job).passUntil(180);
  }

  @Test
  void theAdviceAfterAClockWasAheadCommitsNothingTwice() {
    JobBench job = followTheAdviceAfterAClockWasAhead(hourly(1000, true));

    assertThat(job.takeRuns()).containsExactly(60, 120, 180);
    assertThat(job.warning).isEqualTo(JobWarning.NONE);
  }

  @Test
  void forAnotherJobThatAdviceFirstSaysThatItRepeatsRuns() {
    JobBench job = followTheAdviceAfterAClockWasAhead(hourly(1, false));

    assertThat(job.takeRuns()).containsExactly(120, 60, 120, 180);
    assertThat(JobWarning.remedyForClock(job.rules, "billing"))
        .containsSubsequence("may run a second time", "pk checkpoint reset");
  }
}
