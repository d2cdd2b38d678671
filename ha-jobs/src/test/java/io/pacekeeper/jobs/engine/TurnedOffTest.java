package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.status.JobLedger;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An hourly job runs at three, and is turned off for a while. */
class TurnedOffTest {
  private static JobBench turnedOff(JobRules rules, int from, int until, int started) {
    JobBench job = new JobBench(rules);
    job.passUntil(0).takeRuns();
    job.off = new JobHost.TurnedOff(at(from), until == started ? null : at(until));
    job.startAt(started);
    return job.passUntil(started);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1000})
  void itMissesNothingMeanwhileAndTheLedgerShowsThatTime(int catchUp) {
    JobBench job = turnedOff(hourly(catchUp, false), 10, 250, 250);
    assertThat(job.passUntil(300).takeRuns()).containsExactly(300);
    assertThat(job.ledger().turnedOff()).containsExactly(new JobLedger.TurnedOff(at(10), at(250)));
  }

  @Test
  void whatItHasMissedBeforeAndAfterwardsFollowsItsCatchUp() {
    assertThat(turnedOff(hourly(2, false), 130, 6010, 6070).takeRuns())
        .containsExactly(60, 120, 6060);
    assertThat(turnedOff(hourly(1, false), 130, 6010, 6070).takeRuns()).containsExactly(6060);
    assertThat(turnedOff(hourly(1, false), 130, 6010, 6010).takeRuns()).containsExactly(120);
  }

  @Test
  void aFixedDelayRunsWhenItIsTurnedOn() {
    JobRules delay = rules(new Schedule.Delay(Duration.ofHours(1), Duration.ZERO), 1, 0, false);
    assertThat(turnedOff(delay, 10, 250, 250).takeRuns()).containsExactly(250);
  }

  @Test
  void ifItIsOffInABackupItMayHaveRunSince() {
    JobBench job = new JobBench(hourly(1000, false));
    job.passUntil(0).off = new JobHost.TurnedOff(at(70), at(250));
    job.restoredAt = at(190);
    job.startAt(250);
    assertThat(job.passUntil(250).open()).containsExactly(at(60), at(120), at(180));
    assertThat(job.takeRuns()).containsExactly(0);
  }

  @Test
  void aRestoreWithholdsNothingOfThatTime() {
    JobBench job = new JobBench(hourly(1000, false));
    job.passUntil(0).off = new JobHost.TurnedOff(at(70), at(250));
    job.restoredAt = at(310);
    job.startAt(320);
    assertThat(job.passUntil(320).open()).containsExactly(at(60), at(300));
  }
}
