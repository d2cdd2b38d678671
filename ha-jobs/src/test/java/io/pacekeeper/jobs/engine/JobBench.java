package io.pacekeeper.jobs.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.LedgerText;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture that drives a {@link JobMachine} with a store that answers at once. Times are
 * given in minutes after three o'clock.
 */
final class JobBench {
  private static final Instant THREE = Instant.parse("2026-01-01T03:00:00Z");
  private static final Duration LEASE = Duration.ofDays(1);

  /** How a simulated run behaves: it succeeds, throws or hangs. */
  enum Work {
    SUCCEEDS,
    THROWS,
    HANGS
  }

  final List<Run> begun = new ArrayList<>();
  Function<Run, Work> work = run -> Work.SUCCEEDS;
  Throwable thrown = new IllegalStateException("export failed", new SQLException("wrong password"));
  JobRules rules;
  JobRecord stored = new JobRecord(Map.of(), List.of());
  JobWarning warning = JobWarning.NONE;
  @Nullable Instant restoredAt;
  @Nullable Instant restoredApartAt;
  @Nullable Duration sinceLostLeases;
  @Nullable Instant waitsEndedAt;
  JobHost.@Nullable TurnedOff off;
  boolean hasRoom = true;
  boolean storeAnswers = true;
  int saves;

  private JobMachine machine;
  private Instant now;
  private Instant wake;
  Duration lastWait = Duration.ZERO;

  /** Starts the job a minute before three. */
  JobBench(JobRules rules) {
    this.rules = rules;
    startAt(rules.schedule() instanceof CronSchedule ? -1 : 0);
  }

  static Instant at(long minutes) {
    return THREE.plusSeconds(60 * minutes);
  }

  static JobRules rules(Schedule schedule, int catchUp, int retries, boolean exactlyOnce) {
    return new JobRules(
        schedule,
        catchUp,
        false,
        retries,
        Duration.ofMinutes(2),
        Duration.ZERO,
        false,
        Integer.MAX_VALUE,
        null,
        exactlyOnce,
        false);
  }

  static JobRules hourly(int catchUp, boolean exactlyOnce) {
    return rules(CronSchedule.parse("0 * * * *", ZoneOffset.UTC), catchUp, 0, exactlyOnce);
  }

  /**
   * Simulates a crash of the job's node. Another node takes the job over {@code minutes} after
   * three o'clock.
   */
  void startAt(long minutes) {
    now = at(minutes);
    warning = JobWarning.NONE;
    machine = new JobMachine(rules, "node1", stored, off == null ? List.of() : List.of(off), now);
    wake = now;
  }

  JobBench passUntil(long minutes) {
    while (!wake.isAfter(at(minutes))) {
      now = wake;
      step();
    }
    now = at(minutes);
    return this;
  }

  void failAt(long... minutes) {
    work =
        run ->
            Arrays.stream(minutes)
                    .anyMatch(one -> at(one).equals(run.dueTime()) && run.attempt() == 1)
                ? Work.THROWS
                : Work.SUCCEEDS;
  }

  void request(@Nullable Instant due) {
    requestWithoutAnswer(due);
    assertThat(hasSavedRequest()).isTrue();
  }

  void requestWithoutAnswer(@Nullable Instant due) {
    machine.request(due);
    step();
  }

  boolean hasSavedRequest() {
    return machine.hasSavedRequest();
  }

  void trigger() {
    assertThat(machine.trigger()).isTrue();
    step();
  }

  void permitAfter(Duration waited) {
    permit(waited);
    step();
  }

  private void permit(Duration waited) {
    machine.permitted(
        new RunPermit(waited, restoredAt, restoredApartAt, sinceLostLeases, waitsEndedAt));
  }

  /** Lets the store confirm the save that is still unanswered, and all later saves. */
  void answerSave() {
    storeAnswers = true;
    answerOneSave();
  }

  /** Lets the store confirm the one save that is still unanswered. */
  void answerOneSave() {
    machine.saved(null, nanos());
    step();
  }

  void cleanUp() {
    machine.cleanUp(true, now, nanos());
    step();
  }

  /** Lets the hanging run return. */
  void finish() {
    machine.succeeded(now);
    step();
  }

  void stop() {
    machine.stop(nanos());
    step();
  }

  void giveUpInAStop() {
    machine.stop(nanos());
    machine.ended(Cause.GAVE_UP, false, Causes.of(thrown), null, now, nanos());
    step();
  }

  SavedCheckpoints saved() {
    return new SavedCheckpoints(
        "billing", OptionalInt.empty(), stored.checkpoints(), now, null, stored.ledger());
  }

  JobStatus status() {
    return JobStatus.of(stored.checkpoints()).orElseThrow();
  }

  JobLedger ledger() {
    return LedgerText.parse(stored.ledger());
  }

  /** Returns each open due time. */
  List<Instant> open() {
    List<Instant> all = new ArrayList<>();
    for (OpenTimes range : ledger().open()) {
      Instant due = range.first();
      for (all.add(due); due.isBefore(range.last()); all.add(due)) {
        due = Schedule.parse(range.schedule()).after(due, due);
      }
    }
    return all;
  }

  /** Returns the due times of the runs that have begun since the last call, in minutes. */
  List<Integer> takeRuns() {
    List<Integer> minutes =
        begun.stream()
            .map(run -> (int) Duration.between(THREE, run.dueTime()).toMinutes())
            .toList();
    begun.clear();
    return minutes;
  }

  private long nanos() {
    return Duration.between(THREE, now).toNanos();
  }

  private void step() {
    for (boolean again = true; again; ) {
      again = false;
      for (JobMachine.Effect effect : machine.step(now, nanos(), LEASE)) {
        again |= carryOut(effect);
      }
    }
  }

  /**
   * Carries out an effect, and returns whether the machine may have got an answer and so needs
   * another step.
   */
  private boolean carryOut(JobMachine.Effect effect) {
    if (effect instanceof JobMachine.Save save) {
      Map<String, String> values = new HashMap<>(stored.checkpoints());
      values.putAll(save.record().checkpoints());
      values.values().removeIf(String::isEmpty);
      stored = new JobRecord(values, save.record().ledger(), save.record().grace());
      saves++;
      if (storeAnswers) {
        machine.saved(null, nanos());
      }
    } else if (effect instanceof JobMachine.AskPermit && hasRoom) {
      permit(Duration.ZERO);
    } else if (effect instanceof JobMachine.Begin begin) {
      begun.add(begin.run());
      switch (work.apply(begin.run())) {
        case SUCCEEDS -> machine.succeeded(now);
        case THROWS -> machine.ended(Cause.THREW, false, Causes.of(thrown), null, now, nanos());
        case HANGS -> {}
      }
    } else {
      if (effect instanceof JobMachine.Wake next) {
        lastWait = next.after();
        wake = now.plus(lastWait);
      }
      warning = effect instanceof JobMachine.Warn warn ? warn.warning() : warning;
      return false;
    }
    return true;
  }
}
