package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Advances a job past the due times that will not run automatically, and records each of them in
 * the job's history: either as skipped, or as open, which lets an administrator still run it. For
 * example, an hourly job with {@code catchUp = 1} is down from 02:30 to 05:30. It then runs for
 * 05:00, and 03:00 and 04:00 are recorded as skipped, or as open if {@link JobRules#opensMissed}.
 * No other code advances a job past a due time without a run.
 *
 * <p>See {@code docs/design/jobs.md#no-due-time-disappears}.
 */
final class DueTimes {
  /** The due times of a schedule from {@code first}, inclusive, to {@code before}, exclusive. */
  private record DueRange(Schedule schedule, Instant first, Instant before) {
    DueRange from(Instant moment) {
      return moment.isAfter(first)
          ? new DueRange(schedule, schedule.after(moment.minusMillis(1), first), before)
          : this;
    }

    DueRange endingAt(Instant moment) {
      return new DueRange(schedule, first, JobRules.earlier(before, moment));
    }

    boolean isEmpty() {
      return !first.isBefore(before);
    }

    Span span() {
      Instant until = before.minusMillis(1);
      return new Span(
          first, schedule.oldestOfLatest(1, first, until), schedule.count(first, until));
    }

    /**
     * Returns the parts of this range that lie outside the periods in which the job was turned off.
     */
    List<DueRange> outside(List<TurnedOff> turnedOff) {
      List<DueRange> parts = new ArrayList<>();
      DueRange rest = this;
      for (TurnedOff off : turnedOff) {
        parts.add(rest.endingAt(off.from()));
        rest = rest.from(off.until());
      }
      parts.add(rest);
      parts.removeIf(DueRange::isEmpty);
      return parts;
    }
  }

  private DueTimes() {}

  /**
   * Advances the job past the missed due times that it will not make up for, and records them in
   * the job's history. A job makes up only for the latest {@code catchUp} missed due times.
   *
   * @param excused how long the cluster has kept the run waiting, which does not count as lateness
   */
  static JobState caughtUp(JobRules rules, JobState state, Instant now, Duration excused) {
    JobStatus status = state.status();
    if (status.retryAt() != null) {
      return state;
    }
    Instant next = firstToRun(rules, state, now, excused);
    return next.equals(status.nextDue())
        ? state
        : movedTo(
            next, missed(rules, state, new DueRange(rules.schedule(), status.nextDue(), next)));
  }

  /**
   * Returns the first due time that the job will still run automatically; earlier due times count
   * as missed. A run is not skipped as too late if the job has noted within the last minute ({@link
   * JobBookkeeping#onTimeAt}) that Pacekeeper itself was delaying the run.
   *
   * @param excused how long Pacekeeper has delayed the run; this time does not count as lateness
   */
  static Instant firstToRun(JobRules rules, JobState state, Instant now, Duration excused) {
    Instant onTimeAt = state.bookkeeping().onTimeAt();
    boolean onTime = onTimeAt != null && !onTimeAt.plus(JobRules.ON_TIME).isBefore(now);
    return rules.firstToRun(
        state.status(),
        state.ledger().turnedOff(),
        now,
        onTime ? Duration.between(state.status().nextDue(), now) : excused);
  }

  /**
   * Passes over the job's next due time, and makes {@code next} the new next due time. Used after
   * the store was restored from a backup, when the run may have happened without leaving a record.
   * The due time that is passed over is listed for an administrator, and runs only on request.
   */
  static JobState withholdingNext(JobRules rules, JobState state, Instant next) {
    return movedTo(next, state.opening(state.status().nextDue(), Reason.WITHHELD, 0, rules));
  }

  /**
   * Switches the job from its stored schedule to the schedule in {@code rules}, if a deployment has
   * changed the schedule. Due times of the old schedule that have passed without a run are recorded
   * in the job's history.
   */
  static JobState rescheduled(JobRules rules, JobState state, Instant now) {
    JobStatus stored = state.status();
    if (stored.schedule().equals(rules.schedule().toString())) {
      return state;
    }
    List<TurnedOff> off = state.ledger().turnedOff();
    JobStatus status =
        withNext(
            stored,
            rules.schedule().toString(),
            rules.firstOfNewSchedule(stored, state.bookkeeping().latest(), now));
    Instant next = rules.firstToRun(status, off, now, Duration.ZERO);
    Instant due = stored.nextDue();
    Schedule old = Schedule.parseOrNull(stored.schedule());
    if (old == null) {
      // The old schedule was a fixed delay, which has only one pending due time. The first run of
      // the new schedule replaces that due time.
      DueRange one = new DueRange(rules.schedule(), due, due.plusMillis(1));
      boolean replaced =
          !stored.isRunning()
              && !due.isAfter(now)
              && !due.equals(next)
              && !one.outside(off).isEmpty();
      return movedTo(next, replaced ? skipping(state.with(status), one) : state.with(status));
    }
    DueRange passed = new DueRange(old, due, now.plusMillis(1));
    JobState updated = missed(rules, state.with(status), passed.endingAt(next));
    for (DueRange part : passed.from(next.plusMillis(1)).outside(off)) {
      updated = replaced(updated, part, rules.schedule(), next);
    }
    return movedTo(next, updated);
  }

  /**
   * After a change of schedule, records the missed due times of the old schedule as skipped, unless
   * the new schedule has them too. For example, a job misses 03:00 and 04:00 and is changed from
   * hourly to even hours. Then 03:00 is recorded as skipped, and 04:00 will still run.
   *
   * @param known any due time of the new {@code schedule}
   */
  private static JobState replaced(JobState state, DueRange old, Schedule schedule, Instant known) {
    if (schedule instanceof Schedule.Delay) {
      return skipping(state, old);
    }
    JobState updated = state;
    for (DueRange rest = old; !rest.isEmpty(); ) {
      Instant runs = schedule.after(rest.first().minusMillis(1), known);
      updated = skipping(updated, rest.endingAt(runs));
      rest = rest.from(runs.plusMillis(1));
    }
    return updated;
  }

  private static JobState missed(JobRules rules, JobState state, DueRange times) {
    Instant restored = state.bookkeeping().withholdsUntil();
    Instant certain = restored == null ? times.first() : restored.plusMillis(1);
    JobState updated = state;
    for (DueRange part : times.outside(state.ledger().turnedOff())) {
      if (rules.opensMissed(state.bookkeeping(), times.schedule())) {
        updated = opening(updated, part.endingAt(certain), Reason.WITHHELD);
        updated = opening(updated, part.from(certain), Reason.MISSED);
      } else {
        updated = skipping(updated, part);
      }
    }
    return updated;
  }

  private static JobState opening(JobState state, DueRange times, Reason reason) {
    return times.isEmpty()
        ? state
        : state.with(state.open().plusAll(times.span(), reason, times.schedule()));
  }

  private static JobState skipping(JobState state, DueRange times) {
    return times.isEmpty() ? state : state.with(Ledgers.plusSkipped(state.ledger(), times.span()));
  }

  private static JobState movedTo(Instant next, JobState state) {
    return state.with(withNext(state.status(), state.status().schedule(), next));
  }

  private static JobStatus withNext(JobStatus status, String schedule, Instant next) {
    return new JobStatus(
        schedule,
        next,
        status.retryAt(),
        status.last(),
        status.lastSuccess(),
        status.failures(),
        status.setbacks());
  }
}
