package io.pacekeeper.jobs.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredJobTest {
  private static final Instant THREE = Instant.parse("2026-01-01T03:00:00Z");

  private final JobRules hourly = rules(CronSchedule.parse("0 * * * *", ZoneOffset.UTC), 2);
  private final JobStatus due = hourly.resumed(null, at(-1));

  private static JobRules rules(Schedule schedule, int catchUp) {
    return new JobRules(schedule, catchUp, true, 1, Duration.ZERO, Duration.ZERO, false, 3, null);
  }

  private static Instant at(int minutes) {
    return THREE.plusSeconds(60L * minutes);
  }

  @Test
  void aDueTimeBeforeTheRestoreIsReportedAndDoesNotBegin() {
    JobMachine machine = new JobMachine(hourly, due, at(10));
    machine.permitted(Duration.ZERO, at(5));

    List<JobMachine.Effect> effects = machine.step(at(10), 0, Duration.ofSeconds(14));

    JobStatus saved = ((JobMachine.Save) effects.get(effects.size() - 1)).status();
    assertThat(saved.last()).isNull();
    assertThat(saved.nextRun()).isEqualTo(at(60));
    assertThat(effects)
        .contains(new JobMachine.Withholds(new Withheld(THREE, THREE)))
        .hasAtLeastOneElementOfType(JobMachine.Warn.class);
    assertThat(JobStatus.of(saved.toCheckpoints())).contains(saved);
  }

  @Test
  void anInterruptedRunIsRepeatedOnlyOnRequest() {
    JobStatus found = hourly.resumed(hourly.begun(due, THREE), at(10));

    JobStatus held = hourly.afterRestore(found, at(5), at(10));

    assertThat(held.nextRun()).isEqualTo(at(60));
    JobStatus asked = hourly.begun(held, at(11));
    assertThat(asked.last().dueTime()).isEqualTo(THREE);
    assertThat(asked.last().attempt()).isEqualTo(2);
    assertThat(hourly.afterRestore(hourly.resumed(asked, at(12)), at(5), at(12)).retryAt())
        .as("the repetition after a later crash")
        .isEqualTo(at(12));
  }

  @Test
  void requestsBeginWhatWouldHaveBeenCaughtUpAndThenExtraRuns() {
    for (JobRules rules : List.of(hourly, rules(new Schedule.Rate(Duration.ofHours(1)), 2))) {
      JobStatus status = rules.afterRestore(due, at(190), at(200));
      assertThat(status.setbacks().withheld()).isEqualTo(new Withheld(THREE, at(180)));

      for (int expected : List.of(120, 180, 200)) {
        status = rules.succeeded(rules.begun(status, at(200)), at(200));
        assertThat(status.last().dueTime()).isEqualTo(at(expected));
      }
      assertThat(rules.warnings(status)).isEmpty();
      assertThat(status.nextDue()).isEqualTo(at(240));
    }
  }

  @Test
  void laterDueTimesRunAndTheWarningStaysUntilACleanup() {
    JobStatus held = hourly.afterRestore(due, at(5), at(70));

    JobStatus ran = hourly.succeeded(hourly.begun(held, at(70)), at(70));

    assertThat(ran.last().dueTime()).isEqualTo(at(60));
    assertThat(hourly.begun(ran, at(71)).last().dueTime()).isEqualTo(at(71));
    assertThat(hourly.warnings(ran)).hasSize(1);
    assertThat(hourly.warnings(hourly.afterRestore(JobRules.cleanedUp(ran), at(5), at(120))))
        .isEmpty();
  }

  @Test
  void aJobThatTheBackupDoesNotKnowWaitsForOnePeriodAfterTheRestore() {
    Duration hour = Duration.ofHours(1);
    for (Schedule schedule : List.of(new Schedule.Rate(hour), new Schedule.Delay(hour))) {
      JobRules rules = rules(schedule, 1);

      JobStatus held = rules.afterRestore(rules.resumed(null, at(10)), at(5), at(10));

      assertThat(held.nextRun()).isEqualTo(at(65));
      assertThat(rules.begun(held, at(11)).last().dueTime()).isEqualTo(at(10));
      for (JobStatus free : List.of(held, JobRules.cleanedUp(held), rules.resumed(null, at(65)))) {
        assertThat(rules.afterRestore(free, at(5), at(65))).isEqualTo(free);
      }
    }
  }

  @Test
  void aFixedDelayCountsFromTheRestore() {
    JobRules delay = rules(new Schedule.Delay(Duration.ofHours(1)), 1);

    JobStatus held = delay.afterRestore(delay.resumed(null, THREE), at(190), at(200));

    assertThat(held.nextRun()).isEqualTo(at(250));
    assertThat(delay.begun(held, at(200)).last().dueTime()).isEqualTo(THREE);
  }
}
