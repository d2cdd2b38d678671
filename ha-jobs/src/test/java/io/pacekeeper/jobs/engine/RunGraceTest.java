package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunGraceTest {
  @ParameterizedTest
  @CsvSource({
    "PT39S, false, PT0S",
    "PT40S, false, PT20S",
    "PT5M, false, PT150S",
    "P1D, false, PT10M",
    "P1D, true, PT2M"
  })
  void aRunAsksForHalfOfItsPeriodUpToALimit(Duration period, boolean exactlyOnce, Duration grace) {
    JobBench job = new JobBench(rules(new Schedule.Rate(period), 1, 0, exactlyOnce));
    job.work = run -> JobBench.Work.HANGS;

    assertThat(job.passUntil(0).stored.grace()).isEqualTo(grace);
  }

  @Test
  void theLastOfTwoRunsThatAreCloseHasAWholeGrace() {
    JobBench job =
        new JobBench(rules(CronSchedule.parse("1,3 3 * * *", ZoneOffset.UTC), 1, 0, false));
    job.work =
        run -> run.dueTime().equals(JobBench.at(1)) ? JobBench.Work.SUCCEEDS : JobBench.Work.HANGS;

    assertThat(job.passUntil(3).stored.grace()).isEqualTo(Duration.ofMinutes(10));
  }

  @Test
  void aLongRunGivesUpItsGraceBeforeTheNextDueTimeInAFewWrites() {
    JobBench job = new JobBench(hourly(1, false));
    job.work = run -> JobBench.Work.HANGS;
    int claimed = job.passUntil(0).saves;

    assertThat(job.passUntil(47).saves).isEqualTo(claimed);
    for (int minute = 48; minute <= 60; minute++) {
      assertThat(job.passUntil(minute).stored.grace().multipliedBy(11).dividedBy(10))
          .isLessThanOrEqualTo(Duration.ofMinutes(60 - minute));
    }
    assertThat(job.passUntil(180).saves - claimed).isLessThan(10);
  }

  @Test
  void aRunThatTheStoreMayHaveLostHoldsBackTheNextWithAWarning() {
    JobBench job = new JobBench(hourly(1, false));
    job.sinceLostLeases = Duration.ofMinutes(10);

    assertThat(job.passUntil(1).begun).isEmpty();
    assertThat(job.warning.text("report", "node1"))
        .contains("may have lost a run", "pk token raise --confirm-stopped");

    job.sinceLostLeases = Duration.ofMinutes(11);

    assertThat(job.passUntil(2).begun).hasSize(1);
    assertThat(job.warning).isEqualTo(JobWarning.NONE);
  }
}
