package io.pacekeeper.jobs.engine;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Count;
import io.pacekeeper.jobs.status.JobStatus.Setbacks;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobRulesTest {
  private static final Instant THREE = Instant.parse("2026-01-01T03:00:00Z");
  private static final Duration LEASE = ofSeconds(14);
  private final JobRules nightly = cron("0 3 * * *", 1);
  private final JobStatus due = nightly.resumed(null, THREE.minusSeconds(1));
  private final JobStatus ran =
      nightly.succeeded(nightly.begun(due, null, THREE), THREE.plusSeconds(60));

  private static JobRules rules(Schedule schedule, int catchUp) {
    return new JobRules(
        schedule, catchUp, true, 0, ofSeconds(10), ofMinutes(1), false, 3, null, false, false);
  }

  private JobRecord dueRecord() {
    return new JobState(due, JobLedger.EMPTY, JobBookkeeping.NONE).toRecord(nightly);
  }

  private static JobRules cron(String expression, int catchUp) {
    return rules(CronSchedule.parse(expression, ZoneOffset.UTC), catchUp);
  }

  @Test
  void aNewScheduleGoesOnFromTheLastRunAndHasMissedNothing() {
    Instant now = THREE.plusSeconds(90);
    assertThat(cron("* * * * *", 9).firstOfNewSchedule(ran, THREE, now))
        .isEqualTo(THREE.plusSeconds(120));
    assertThat(rules(new Schedule.Rate(ofMinutes(5)), 1).firstOfNewSchedule(ran, THREE, now))
        .isEqualTo(THREE.plusSeconds(300));
    assertThat(rules(new Schedule.Rate(ofSeconds(1)), 9).firstOfNewSchedule(ran, THREE, now))
        .isEqualTo(now);
    assertThat(
            rules(new Schedule.Delay(ofMinutes(5), Duration.ZERO), 1)
                .firstOfNewSchedule(ran, THREE, now))
        .isEqualTo(THREE.plusSeconds(360));
  }

  @Test
  void aNewScheduleOnASlowClockDoesNotRepeatADueTime() {
    assertThat(cron("0 * * * *", 1).firstOfNewSchedule(ran, THREE, THREE.minusSeconds(30)))
        .isEqualTo(THREE.plusSeconds(3600));
  }

  @Test
  void aNewScheduleKeepsWhatWasDueDuringTheDeployment() {
    assertThat(cron("0 3,15 * * *", 1).firstOfNewSchedule(due, null, THREE.plusSeconds(30)))
        .isEqualTo(THREE);
  }

  @Test
  void theLatestOfMillionsOfMissedTimesAreFound() {
    Instant now = THREE.plus(Duration.ofDays(3000));
    assertThat(cron("* * * * * *", 1000).firstToRun(due, List.of(), now, Duration.ZERO))
        .isEqualTo(now.minusSeconds(999));
  }

  @Test
  void withoutCatchUpARunMayBeAMinuteLate() {
    JobRules rules = cron("0 3 * * *", 0);
    assertThat(rules.firstToRun(due, List.of(), THREE.plusSeconds(60), Duration.ZERO))
        .isEqualTo(THREE);
    assertThat(rules.firstToRun(due, List.of(), THREE.plusSeconds(61), Duration.ZERO))
        .isEqualTo(ran.nextDue());
  }

  @Test
  void aRunThatAlwaysCrashesIsGivenUp() {
    JobStatus status = due;
    for (int delay : new int[] {0, 0, 30, 60, 120}) {
      assertThat(status.nextRun()).isEqualTo(THREE.plusSeconds(delay));
      status =
          nightly.resumed(
              JobStatus.of(nightly.begun(status, null, THREE).toCheckpoints()).orElseThrow(),
              THREE);
    }
    assertThat(status.nextRun()).isEqualTo(ran.nextDue());
    assertThat(status.setbacks().abandoned()).isEqualTo(THREE);
  }

  @Test
  void aStopGivesBackADueTimeThatMayBeStoredButHasNotBegun() {
    JobMachine machine = new JobMachine(nightly, "node1", dueRecord(), List.of(), THREE);
    machine.permitted(new RunPermit(Duration.ZERO, null, null, null, null));
    assertThat(machine.step(THREE, 0, LEASE))
        .anyMatch(effect ->
            effect instanceof JobMachine.Save save
                && JobRecord.hasRunIn(save.record().checkpoints()));
    machine.saved("no answer", 0);

    machine.stop(0);

    assertThat(machine.step(THREE, 1_000_000_000, LEASE))
        .contains(new JobMachine.Save(dueRecord()))
        .doesNotContain(new JobMachine.Stopped());
  }

  @Test
  void aRunDoesNotBeginAfterItsSaveHasFailed() {
    JobMachine machine = new JobMachine(nightly, "node1", dueRecord(), List.of(), THREE);
    machine.permitted(new RunPermit(Duration.ZERO, null, null, null, null));
    machine.step(THREE, 0, LEASE);

    machine.saved("no answer", 0);

    assertThat(machine.step(THREE, ofSeconds(1).toNanos(), LEASE))
        .anyMatch(JobMachine.Save.class::isInstance)
        .noneMatch(JobMachine.Begin.class::isInstance);
  }

  @Test
  void aSaveThatWasSentBeforeARequestDoesNotConfirmTheRequest() {
    JobBench job = new JobBench(JobBench.hourly(0, false));
    job.failAt(0);
    job.passUntil(10).storeAnswers = false;
    job.trigger();

    job.requestWithoutAnswer(JobBench.at(0));
    job.answerOneSave();
    assertThat(job.hasSavedRequest()).isFalse();

    job.answerOneSave();
    assertThat(job.hasSavedRequest()).isTrue();
  }

  @Test
  void aJobThatCannotSaveForAMinuteHasFailed() {
    JobMachine machine = new JobMachine(nightly, "node1", dueRecord(), List.of(), THREE);
    machine.permitted(new RunPermit(Duration.ZERO, null, null, null, null));
    machine.step(THREE, 0, LEASE);
    machine.saved("too large", 0);

    assertThat(machine.step(THREE, ofMinutes(1).toNanos(), LEASE))
        .contains(new JobMachine.Fail("it cannot store its runs: too large"));
  }

  @Test
  void aDamagedStatusIsNotTakenForNone() {
    Map<String, String> values = new HashMap<>(ran.toCheckpoints());
    values.put("job.next", "soon");

    assertThatThrownBy(() -> JobStatus.of(values))
        .hasMessageContainingAll("job.next is 'soon'", "pk checkpoint reset");
  }

  @Test
  void aClockThatWasAheadHoldsUpOnlyAJobThatRanAndThatIsOverdue() {
    Instant now = THREE.minus(Duration.ofDays(30));

    assertThat(nightly.corrected(due, null, now).nextDue()).isEqualTo(now.plus(Duration.ofDays(1)));
    assertThat(nightly.corrected(ran, THREE, now)).isEqualTo(ran);
    assertThat(ran.overdue(now)).hasDays(30);
  }

  @Test
  void setbacksChangeOnlyWhatAnOlderNodeTakesAsFreeText() {
    JobStatus plain = nightly.begun(due, null, THREE);
    Setbacks all =
        new Setbacks(Cause.CRASHED, new Count(1, 2), new Count(3, 4), THREE, Instant.EPOCH, null);
    JobStatus full =
        new JobStatus(plain.schedule(), plain.nextDue(), null, plain.last(), null, 0, all);
    Map<String, String> values = new HashMap<>(full.toCheckpoints());
    assertThat(JobStatus.of(values)).contains(full);

    values.put("job.failure", "");

    assertThat(values).hasSize(11).isEqualTo(plain.toCheckpoints());
  }

  @Test
  void aFailureThatIsCutShowsThat() {
    JobStatus failed =
        nightly.ended(nightly.begun(due, null, THREE), Cause.THREW, "x".repeat(201), THREE);

    assertThat(failed.last().failure()).hasSize(200).endsWith("x...");
  }

  @Test
  void theFailedAttemptsOfAnOlderNodeCount() {
    Map<String, String> values = new HashMap<>(ran.toCheckpoints());
    values.putAll(Map.of("job.result", "FAILED", "job.attempt", "2", "job.failure", "no disk"));

    assertThat(nightly.resumed(JobStatus.of(values).orElseThrow(), THREE).setbacks().ofDueTime())
        .isEqualTo(new Count(2, 0));
  }
}
