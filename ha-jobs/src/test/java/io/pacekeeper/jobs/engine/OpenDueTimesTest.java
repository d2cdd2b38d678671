package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.RunWatch;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which due times are open, when they close, and how an administrator runs them. */
class OpenDueTimesTest {
  private final JobBench billing = new JobBench(hourly(1000, true));

  @ParameterizedTest
  @CsvSource({"0, false, 0", "1, false, 0", "2, false, 2", "1, true, 2"})
  void aLaterSuccessClosesThemUnlessEachOneCounts(int catchUp, boolean exactlyOnce, int left) {
    JobBench job = new JobBench(hourly(catchUp, exactlyOnce));
    job.failAt(0, 60);
    assertThat(job.passUntil(60).ledger().open())
        .containsExactly(
            new OpenTimes(at(0), at(60), 2, Reason.FAILED, 1, false, "0 * * * * in Z"));

    assertThat(job.passUntil(120).open()).hasSize(left);
    assertThat(job.warning.problem()).isEqualTo(left == 0 ? "" : "has open due times");
  }

  @Test
  void aDueTimeWithAttemptsLeftIsNotOpen() {
    JobBench job = new JobBench(rules(new Schedule.Rate(Duration.ofHours(1)), 1, 1, false));
    job.work = run -> JobBench.Work.THROWS;
    assertThat(job.passUntil(1).open()).isEmpty();
    assertThat(job.passUntil(2).open()).containsExactly(at(0));
  }

  @Test
  void aRunThatACrashHasCutShortIsOpen() {
    JobBench job = new JobBench(hourly(1, false));
    job.work = run -> JobBench.Work.HANGS;
    job.passUntil(1).startAt(2);
    assertThat(job.passUntil(2).ledger().open())
        .extracting(OpenTimes::reason)
        .containsExactly(Reason.INTERRUPTED);
  }

  @Test
  void oneRunsOnRequestAfterLaterRunsAndOnlyOnce() {
    billing.failAt(0, 60, 120);
    billing.passUntil(300).takeRuns();

    billing.request(at(60));

    assertThat(billing.begun)
        .extracting(Run::dueTime, Run::attempt)
        .containsExactly(tuple(at(60), 2));
    assertThat(billing.open()).containsExactly(at(0), at(120));
    for (Instant other : List.of(at(60), at(180), at(30), at(360))) {
      assertThatThrownBy(() -> billing.request(other))
          .isInstanceOf(HaException.class)
          .hasMessageContaining("no open due time " + other);
    }
    assertThat(billing.passUntil(360).takeRuns()).containsExactly(60, 360);
  }

  @Test
  void allRunInOrderAndGoOnAfterACrash() {
    billing.failAt(0, 60, 180);
    billing.passUntil(250).takeRuns();
    billing.work =
        run ->
            run.dueTime().equals(at(60)) && run.attempt() == 2
                ? JobBench.Work.HANGS
                : JobBench.Work.SUCCEEDS;

    billing.request(null);
    billing.startAt(251);

    assertThat(billing.passUntil(251).takeRuns()).containsExactly(0, 60, 60, 180);
    assertThat(billing.open()).isEmpty();
    assertThat(billing.warning).isEqualTo(JobWarning.NONE);
  }

  @Test
  void oneThatFailsAgainIsOpenAgainAndWaitsForAnotherRequest() {
    billing.work = run -> JobBench.Work.THROWS;
    billing.passUntil(60).takeRuns();
    billing.request(null);
    assertThat(billing.passUntil(70).takeRuns()).containsExactly(0, 60);
    assertThat(billing.open()).containsExactly(at(0), at(60));
  }

  @Test
  void theyTakeTurnsWithTheRunsThatAreDue() {
    billing.failAt(0, 60, 120);
    billing.passUntil(120);
    billing.work =
        run -> run.dueTime().equals(at(180)) ? JobBench.Work.HANGS : JobBench.Work.SUCCEEDS;
    billing.passUntil(310).takeRuns();

    billing.request(null);
    billing.finish();

    assertThat(billing.takeRuns()).containsExactly(0, 240, 60, 300, 120);
  }

  @Test
  void aLaterSuccessClosesNoTimeThatIsRequested() {
    JobBench report = new JobBench(hourly(1, false));
    report.failAt(0, 60);
    report.passUntil(60).work =
        run -> run.dueTime().equals(at(120)) ? JobBench.Work.HANGS : JobBench.Work.SUCCEEDS;
    report.passUntil(121).takeRuns();

    report.request(at(60));
    report.finish();

    assertThat(report.takeRuns()).containsExactly(60);
    assertThat(report.open()).isEmpty();
  }

  @Test
  void aSecondRequestSaysThatTheRunIsUnderWay() {
    billing.failAt(0);
    billing.passUntil(10).work = run -> JobBench.Work.HANGS;
    billing.request(null);
    assertThatThrownBy(() -> billing.request(null)).hasMessageContaining(at(0) + " is under way");
  }

  @Test
  void aRequestedRunBeginsWhenTheDelayAfterCrashesIsOver() {
    JobBench report = new JobBench(hourly(2, false));
    report.work = run -> JobBench.Work.HANGS;
    report.passUntil(0).startAt(1);
    report.passUntil(60).startAt(61);
    report.passUntil(61).request(at(0));
    assertThat(report.passUntil(62).status().last().began()).isEqualTo(at(61).plusSeconds(30));
  }

  @Test
  void aSlowClockRepeatsNothingAfterAnOldTimeHasRun() {
    billing.failAt(0);
    billing.passUntil(180).request(at(0));
    billing.takeRuns();
    billing.startAt(100);
    assertThat(billing.passUntil(240).takeRuns()).containsExactly(240);
  }

  @Test
  void theyKeepTheScheduleThatTheyWereDueBy() {
    billing.failAt(0, 60, 120);
    billing.passUntil(120).takeRuns();
    billing.rules = rules(new Schedule.Rate(Duration.ofDays(1)), 1000, 0, true);
    billing.startAt(130);
    billing.passUntil(130).request(null);
    assertThat(billing.takeRuns()).containsExactly(0, 60, 120);
  }

  @Test
  void aPlainTriggerBeginsAnExtraRunAndACleanupDropsThem() {
    billing.failAt(0);
    billing.passUntil(10).trigger();
    assertThat(billing.takeRuns()).containsExactly(0, 10);
    assertThat(billing.open()).containsExactly(at(0));

    billing.cleanUp();

    assertThat(billing.open()).isEmpty();
    assertThatThrownBy(() -> billing.request(null)).hasMessageContaining("nothing to run");
  }

  @Test
  void atTheBoundTheOldestAreCountedAndStillWarn() {
    billing.work =
        run ->
            run.attempt() == 1 && run.dueTime().getEpochSecond() % 7200 != 0
                ? JobBench.Work.THROWS
                : JobBench.Work.SUCCEEDS;
    billing.passUntil(0).startAt(60 * 419);
    billing.passUntil(60 * 419);
    assertThat(billing.ledger().openCount()).isEqualTo(210);

    billing.request(null);

    assertThat(billing.ledger().unlisted())
        .isEqualTo(new JobLedger.Unlisted(at(0), at(60 * 18), 10));
    assertThat(billing.warning.problem()).isEqualTo("has open due times");
    assertThatThrownBy(() -> billing.request(at(0))).hasMessageContaining("no longer knows");
  }

  @Test
  void aWaitForAllFailsWhileSomeAreOnlyCounted() {
    billing.work =
        run ->
            run.attempt() == 1 && run.dueTime().getEpochSecond() % 7200 != 0
                ? JobBench.Work.THROWS
                : JobBench.Work.SUCCEEDS;
    billing.passUntil(0).startAt(60 * 419);
    RunWatch watch = new AwaitedRuns.Watches().ofOpen(billing.passUntil(60 * 419).saved(), null);

    billing.request(null);

    assertThat(watch.look(billing.saved()).summary()).startsWith("10 older due times");
  }

  @Test
  void aWaitSeesThatAnAttemptHasCommittedAfterAll() {
    billing.failAt(0);
    billing.passUntil(10).work = run -> JobBench.Work.HANGS;
    RunWatch watch = new AwaitedRuns.Watches().ofOpen(billing.saved(), at(0));
    billing.request(at(0));
    billing.giveUpInAStop();
    assertThat(watch.look(billing.saved()).state()).isEqualTo(RunWatch.State.UNDER_WAY);

    Map<String, String> committed = new HashMap<>(billing.stored.checkpoints());
    committed.putAll(new Completion(at(0)).toCheckpoints());
    billing.stored = new JobRecord(committed, billing.stored.ledger());
    billing.startAt(12);

    assertThat(watch.look(billing.passUntil(12).saved()).state())
        .isEqualTo(RunWatch.State.SUCCEEDED);
  }

  @Test
  void whatAnOlderNodeHasStoredIsTakenIn() {
    billing.failAt(0, 120);
    List<String> ledger = billing.passUntil(60).stored.ledger();
    billing.stored = new JobRecord(billing.passUntil(120).stored.checkpoints(), ledger);
    billing.startAt(130);

    assertThat(billing.passUntil(130).open()).containsExactly(at(0), at(120));
    assertThat(billing.ledger().runs())
        .extracting(Entry::node)
        .containsExactly("", "node1", "node1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cron", "rate", "delay"})
  void inRandomHistoriesEachDueTimeHasSucceededOnceOrIsOpen(String kind) {
    Duration period = Duration.ofMinutes(7);
    Schedule schedule =
        switch (kind) {
          case "cron" -> CronSchedule.parse("0,7,9 * * * *", ZoneOffset.UTC);
          case "rate" -> new Schedule.Rate(period);
          default -> new Schedule.Delay(period, Duration.ZERO);
        };
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      JobBench job = new JobBench(rules(schedule, kind.equals("delay") ? 1 : 1000, seed % 2, true));
      List<Instant> accounted = new ArrayList<>();
      job.work =
          run -> {
            JobBench.Work work =
                List.of(JobBench.Work.SUCCEEDS, JobBench.Work.THROWS, JobBench.Work.HANGS)
                    .get(random.nextInt(7) / 3);
            if (work == JobBench.Work.SUCCEEDS) {
              accounted.add(run.dueTime());
            }
            return work;
          };
      for (int minute = 10; minute < 500; minute += 10) {
        List<Instant> open = job.passUntil(minute).open();
        if (!open.isEmpty() && random.nextBoolean()) {
          job.request(random.nextInt(4) == 0 ? null : open.get(random.nextInt(open.size())));
        }
        job.startAt(minute);
      }
      job.work = run -> JobBench.Work.THROWS;
      job.passUntil(600);
      accounted.addAll(job.open());
      assertThat(job.ledger().openCount()).isEqualTo(job.open().size());
      Set<Instant> all = new TreeSet<>(job.begun.stream().map(Run::dueTime).toList());
      if (job.status().retryAt() != null) {
        accounted.add(job.status().last().dueTime());
      }
      assertThat(accounted).as("seed " + seed).containsExactlyInAnyOrderElementsOf(all);
    }
  }
}
