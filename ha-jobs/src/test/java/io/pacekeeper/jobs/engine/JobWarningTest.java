package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a job's warning degrades the health of its cluster. */
class JobWarningTest {
  private static JobBench every(int minutes, int catchUp) {
    return new JobBench(rules(new Schedule.Rate(Duration.ofMinutes(minutes)), catchUp, 0, false));
  }

  @ParameterizedTest
  @CsvSource({"5, 1, false", "6, 1, true", "5, 2, true"})
  void aSingleFailureWarnsUnlessARunWithinFiveMinutesWouldCloseIt(
      int minutes, int catchUp, boolean warns) {
    JobBench job = every(minutes, catchUp);
    job.work = run -> run.dueTime().equals(at(0)) ? JobBench.Work.THROWS : JobBench.Work.HANGS;
    for (int minute = 0; minute <= minutes + 1; minute++) {
      assertThat(job.passUntil(minute).warning.problem())
          .isEqualTo(warns ? "has open due times" : "");
    }
  }

  @Test
  void theSecondFailureWarnsWithTheNodeAndTheRemedy() {
    JobBench job = every(1, 1);
    job.failAt(0, 1);
    assertThat(job.passUntil(1).warning.text("billing", "node1"))
        .isEqualTo(
            "job billing has open due times (a run failed on node1: java.lang.IllegalStateException: export failed): remove the cause, and see pk job history billing; an earlier attempt may have done some or all of the work, so check that first; run them with pk job run billing --open or, if they need not run, drop them with pk resource cleanup billing");
  }

  @Test
  void anErrorIsReportedAgainOnlyIfMoreThanItsNumbersChange() {
    JobBench job = every(1, 1);
    job.work = run -> JobBench.Work.THROWS;
    job.thrown = new IllegalStateException("order 17 is locked");
    job.passUntil(5).thrown = new IllegalStateException("order 18 is locked");
    assertThat(job.passUntil(7).warning.error()).endsWith("order 17 is locked");

    job.thrown = new IllegalStateException("no database");

    assertThat(job.passUntil(9).warning.error()).endsWith("no database");
  }

  @Test
  void aRunThatHangsWarnsWhenTheNextIsFiveMinutesLate() {
    JobBench job = every(10, 1);
    job.work = run -> run.dueTime().equals(at(0)) ? JobBench.Work.HANGS : JobBench.Work.SUCCEEDS;
    assertThat(job.passUntil(15).warning).isEqualTo(JobWarning.NONE);
    assertThat(job.passUntil(16).warning.problem())
        .isEqualTo("is overdue, because its run since " + at(0) + " has not ended");

    job.finish();

    assertThat(job.warning).isEqualTo(JobWarning.NONE);
  }

  @Test
  void aRunForAnOpenTimeThatHangsDoesNotHideWhatIsOwed() {
    JobBench job = every(100_000, 2);
    job.failAt(0);
    job.passUntil(10).work = run -> JobBench.Work.HANGS;
    job.request(null);
    assertThat(job.passUntil(18).warning.text("billing", "node1"))
        .contains("is overdue", "pk job pause");
  }

  @Test
  void aJobThatWaitsForAClockThatWasAheadWarnsAlsoAfterAnOpenTimeHasRun() {
    JobBench job = new JobBench(hourly(1, true));
    job.failAt(0);
    job.passUntil(60).startAt(500_000);
    job.passUntil(500_000).startAt(70);
    job.passUntil(80).request(null);
    assertThat(job.passUntil(90).warning.text("billing", "node1"))
        .contains(
            "is overdue, because it has already run for",
            "clock is behind, correct it",
            "pk job history billing")
        .doesNotContain("reset");
  }

  @Test
  void aJobThatAdvisesToCorrectTheClockSoonLooksAtItAgain() {
    JobBench job = every(60, 1);
    assertThat(job.passUntil(60).lastWait).isEqualTo(Duration.ofMinutes(1));

    job.startAt(30);

    assertThat(job.passUntil(31).warning.remedy()).contains("correct it");
    assertThat(job.lastWait).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void aRunWithinItsTimeoutDoesNotWarn() {
    Duration hour = Duration.ofHours(1);
    JobBench job =
        new JobBench(
            new JobRules(
                new Schedule.Rate(Duration.ofMinutes(1)),
                1,
                false,
                0,
                hour,
                hour,
                false,
                0,
                hour,
                false,
                false));
    job.work = run -> JobBench.Work.HANGS;
    assertThat(job.passUntil(59).warning).isEqualTo(JobWarning.NONE);
    assertThat(job.passUntil(61).warning.problem()).isNotEmpty();
  }
}
