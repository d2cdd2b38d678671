package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a job does after the store was restored to an earlier state. */
class RestoredJobTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private static JobBench restore(JobBench job, int minute, int started) {
    job.restoredAt = at(minute);
    job.restoredApartAt = at(minute);
    job.takeRuns();
    job.startAt(started);
    return job.passUntil(started);
  }

  @Test
  void aDueTimeBeforeTheRestoreIsOpenAndDoesNotBegin() {
    JobBench job = restore(new JobBench(hourly(2, false)).passUntil(-1), 5, 10);

    assertThat(job.begun).isEmpty();
    assertThat(job.ledger().open())
        .extracting(OpenTimes::first, OpenTimes::reason)
        .containsExactly(tuple(at(0), Reason.WITHHELD));
    assertThat(job.status().setbacks().withheld()).isEqualTo(new Withheld(at(0), at(0)));
    assertThat(job.warning.text("billing", "node1"))
        .contains("withholds", "your own data", "--due")
        .doesNotContain("--open");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 0", "3, 2", "1000, 4"})
  void onlyWhatCatchUpWouldStillRunIsWithheld(int catchUp, int withheld) {
    JobBench job = restore(new JobBench(hourly(catchUp, false)).passUntil(-1), 190, 240);
    assertThat(job.open()).hasSize(withheld);
    assertThat(job.takeRuns()).containsExactly(240);
  }

  @Test
  void anInterruptedRunIsRepeatedOnlyOnRequest() {
    JobBench job = new JobBench(hourly(2, true));
    job.work = run -> JobBench.Work.HANGS;
    assertThat(restore(job.passUntil(0), 5, 10).begun).isEmpty();

    job.trigger();
    job.startAt(12);

    assertThat(job.passUntil(13).begun)
        .extracting(Run::dueTime, Run::attempt)
        .containsExactly(tuple(at(0), 2), tuple(at(0), 3));
  }

  @Test
  void plainTriggersBeginWhatWouldHaveBeenCaughtUpAndThenExtraRuns() {
    for (JobRules rules : List.of(hourly(2, false), rules(new Schedule.Rate(HOUR), 2, 0, false))) {
      JobBench job = restore(new JobBench(rules).passUntil(0), 190, 200);
      IntStream.range(0, 3).forEach(i -> job.trigger());
      assertThat(job.passUntil(240).takeRuns()).containsExactly(120, 180, 200, 240);
      assertThat(job.warning).isEqualTo(JobWarning.NONE);
    }
  }

  @Test
  void afterALaterRunAWithheldTimeRunsOnlyIfItIsNamed() {
    JobBench job = restore(new JobBench(hourly(2, false)).passUntil(-1), 5, 70);
    job.trigger();
    job.request(at(0));
    assertThat(job.takeRuns()).containsExactly(60, 70, 0);
  }

  @Test
  void whatWasOpenOrRequestedMayHaveRunSinceTheBackup() {
    JobBench job = new JobBench(hourly(2, false));
    job.failAt(0, 60);
    job.passUntil(60).work = run -> JobBench.Work.HANGS;
    job.request(null);

    assertThat(restore(job, 70, 80).begun).isEmpty();
    assertThat(job.open()).containsExactly(at(0), at(60));
    assertThat(job.ledger().open())
        .allMatch(range -> range.reason() == Reason.WITHHELD && !range.requested());
  }

  @ParameterizedTest(name = "exactlyOnce before: {0}, an earlier dump: {1}")
  @CsvSource({"true, false, 0", "true, true, 1", "false, false, 3"})
  void afterANewTimelineAJobThatHadExactlyOnceWithholdsNothing(
      boolean before, boolean dump, int withheld) {
    JobBench job = new JobBench(hourly(1000, before)).passUntil(0);
    job.rules = hourly(1000, true);
    job.restoredApartAt = dump ? at(70) : null;
    job.restoredAt = at(190);
    job.startAt(200);

    assertThat(job.passUntil(200).open()).hasSize(withheld);
    assertThat(job.takeRuns()).hasSize(4 - withheld);
  }

  @Test
  void aJobThatTheBackupDoesNotKnowWaitsForOnePeriodAfterTheRestore() {
    for (Schedule schedule :
        List.of(new Schedule.Rate(HOUR), new Schedule.Delay(HOUR, Duration.ZERO))) {
      JobBench job = restore(new JobBench(rules(schedule, 1, 0, false)), 5, 10);
      assertThat(job.open()).containsExactly(at(10));
      job.cleanUp();
      assertThat(job.passUntil(65).takeRuns()).containsExactly(65);
    }
  }

  @ParameterizedTest(name = "declared after {0} h, with an initial delay of {1} h")
  @CsvSource({"23, 0, 0", "23, 5, 0", "25, 0, 1", "25, 5, 1"})
  void aJobThatIsFirstDeclaredOverADayAfterTheRestoreRuns(int hours, int delay, int runs) {
    Schedule once = new Schedule.Delay(Duration.ofDays(3650), Duration.ofHours(delay));
    JobBench job = restore(new JobBench(rules(once, 1, 0, false)), 0, 60 * hours);

    job.passUntil(60L * (hours + delay));

    assertThat(job.begun).hasSize(runs);
    assertThat(job.open()).hasSize(1 - runs);
  }

  @Test
  void aFixedDelayCountsFromTheRestore() {
    JobBench job =
        restore(
            new JobBench(rules(new Schedule.Delay(HOUR, Duration.ZERO), 1, 0, false)).passUntil(0),
            190,
            200);
    assertThat(job.open()).containsExactly(at(60));
    assertThat(job.status().nextRun()).isEqualTo(at(250));
  }

  @Test
  void theTimesThatAnOlderNodeHasWithheldAreOpen() {
    JobBench job = restore(new JobBench(hourly(1000, false)).passUntil(0), 190, 200);
    job.stored = new JobRecord(job.stored.checkpoints(), List.of());
    job.rules = hourly(2, false);
    job.startAt(201);
    assertThat(job.passUntil(201).open()).containsExactly(at(120), at(180));
  }
}
