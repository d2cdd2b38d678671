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
 * Moves a job past due times that do not begin, and enters each in the ledger: as open, or as
 * skipped. No other code passes a due time without a run.
 *
 * <p>See {@code docs/decisions/0081-due-times.md}.
 */
final class DueTimes {
  /** The due times of a schedule from a first one, and before a moment. */
  private record Stretch(Schedule schedule, Instant first, Instant before) {
    Stretch from(Instant moment) {
      return moment.isAfter(first)
          ? new Stretch(schedule, schedule.after(moment.minusMillis(1), first), before)
          : this;
    }

    Stretch endingAt(Instant moment) {
      return new Stretch(schedule, first, JobRules.earlier(before, moment));
    }

    boolean isEmpty() {
      return !first.isBefore(before);
    }

    Span span() {
      Instant until = before.minusMillis(1);
      return new Span(
          first, schedule.oldestOfLatest(1, first, until), schedule.count(first, until));
    }

    /** Returns the parts in which the job was not turned off. */
    List<Stretch> outside(List<TurnedOff> turnedOff) {
      List<Stretch> parts = new ArrayList<>();
      Stretch rest = this;
      for (TurnedOff off : turnedOff) {
        parts.add(rest.endingAt(off.from()));
        rest = rest.from(off.until());
      }
      parts.add(rest);
      parts.removeIf(Stretch::isEmpty);
      return parts;
    }
  }

  private DueTimes() {}

  /**
   * Passes the due times that {@code catchUp} does not run.
   *
   * @param excused how much of the time until now makes no run too late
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
            next, missed(rules, state, new Stretch(rules.schedule(), status.nextDue(), next)));
  }

  /** Returns the due time that {@link #caughtUp} goes on with. */
  static Instant firstToRun(JobRules rules, JobState state, Instant now, Duration excused) {
    Instant onTimeAt = state.marks().onTimeAt();
    boolean onTime = onTimeAt != null && !onTimeAt.plus(JobRules.ON_TIME).isBefore(now);
    return rules.firstToRun(
        state.status(),
        state.ledger().turnedOff(),
        now,
        onTime ? Duration.between(state.status().nextDue(), now) : excused);
  }

  /** Passes the next due time, which may have run already. */
  static JobState withholdingNext(JobRules rules, JobState state, Instant next) {
    return movedTo(next, state.opening(state.status().nextDue(), Reason.WITHHELD, 0, rules));
  }

  /** Changes to the schedule of the rules, and passes what was due by the stored one. */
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
            rules.firstOfNewSchedule(stored, state.marks().latest(), now));
    Instant next = rules.firstToRun(status, off, now, Duration.ZERO);
    Instant due = stored.nextDue();
    Schedule old = Schedule.parseOrNull(stored.schedule());
    if (old == null) {
      // A fixed delay has one due time, and the next run takes its place.
      Stretch one = new Stretch(rules.schedule(), due, due.plusMillis(1));
      boolean replaced =
          !stored.isRunning()
              && !due.isAfter(now)
              && !due.equals(next)
              && !one.outside(off).isEmpty();
      return movedTo(next, replaced ? skipping(state.with(status), one) : state.with(status));
    }
    Stretch passed = new Stretch(old, due, now.plusMillis(1));
    JobState noted = missed(rules, state.with(status), passed.endingAt(next));
    for (Stretch part : passed.from(next.plusMillis(1)).outside(off)) {
      noted = replaced(noted, part, rules.schedule(), next);
    }
    return movedTo(next, noted);
  }

  /** Skips old due times whose period a new schedule makes up. Both together would bill twice. */
  private static JobState replaced(JobState state, Stretch old, Schedule schedule, Instant known) {
    if (schedule instanceof Schedule.Delay) {
      return skipping(state, old);
    }
    JobState noted = state;
    for (Stretch rest = old; !rest.isEmpty(); ) {
      Instant runs = schedule.after(rest.first().minusMillis(1), known);
      noted = skipping(noted, rest.endingAt(runs));
      rest = rest.from(runs.plusMillis(1));
    }
    return noted;
  }

  private static JobState missed(JobRules rules, JobState state, Stretch times) {
    Instant restored = state.marks().withholdsUntil();
    Instant certain = restored == null ? times.first() : restored.plusMillis(1);
    JobState noted = state;
    for (Stretch part : times.outside(state.ledger().turnedOff())) {
      if (rules.opensMissed()) {
        noted = opening(noted, part.endingAt(certain), Reason.WITHHELD);
        noted = opening(noted, part.from(certain), Reason.MISSED);
      } else {
        noted = skipping(noted, part);
      }
    }
    return noted;
  }

  private static JobState opening(JobState state, Stretch times, Reason reason) {
    return times.isEmpty()
        ? state
        : state.with(state.open().plusAll(times.span(), reason, times.schedule()));
  }

  private static JobState skipping(JobState state, Stretch times) {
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
