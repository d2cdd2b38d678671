package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Withholds the due times whose runs the store may have lost.
 *
 * @param restoredAt when the store last went back, or null
 * @param apartAt the same, but only for the times when the application's tables may have stayed
 */
record Restores(@Nullable Instant restoredAt, @Nullable Instant apartAt) {
  /** How much later than the next start of a job a restore may be dated. */
  private static final Duration SKEW = Duration.ofMinutes(1);

  /**
   * Takes in a restore that is new to the job, and withholds what was open or had attempts left.
   */
  JobState noted(JobRules rules, JobState state) {
    Marks marks = state.marks();
    if (Objects.equals(restoredAt, marks.restoredAt())) {
      return state.with(marks.withExactlyOnce(rules.exactlyOnce()));
    }
    // The work of such a job goes back together with its record.
    Instant until = marks.exactlyOnce() ? apartAt : restoredAt;
    JobState noted =
        state.with(
            new Marks(marks.latest(), rules.exactlyOnce(), restoredAt, until, marks.onTimeAt()));
    if (until == null || until.equals(marks.withholdsUntil())) {
      return noted;
    }
    noted = withoutOffUntil(noted.with(noted.open().withheldUntil(until)), until);
    Run last = state.status().last();
    boolean retried =
        last != null && state.status().retryAt() != null && !last.began().isAfter(until);
    return retried ? noted.withholdingLast(rules) : noted;
  }

  /** A job that is off in the backup may have been turned on since, and may have run. */
  private static JobState withoutOffUntil(JobState state, Instant restoredAt) {
    JobLedger ledger = state.ledger();
    List<TurnedOff> certain = new ArrayList<>();
    for (TurnedOff off : ledger.turnedOff()) {
      if (!off.from().isBefore(restoredAt) || off.until().isBefore(restoredAt.minus(SKEW))) {
        certain.add(off);
      } else if (off.until().isAfter(restoredAt)) {
        certain.add(new TurnedOff(restoredAt, off.until()));
      }
    }
    return state.with(Ledgers.withTurnedOff(ledger, certain));
  }

  /** Withholds the due times until the restore that would run now. */
  static JobState withheld(JobRules rules, JobState state, Instant now) {
    Instant restored = state.marks().withholdsUntil();
    if (restored == null) {
      return state;
    }
    Instant until = JobRules.earlier(restored, now);
    Schedule schedule = rules.schedule();
    JobState held = state;
    for (Instant due = held.status().nextDue();
        !due.isAfter(until);
        due = held.status().nextDue()) {
      held =
          DueTimes.withholdingNext(
              rules, held, schedule.after(schedule instanceof Schedule.Delay ? until : due, due));
      if (wasTurnedOffAfter(due, held)) {
        held = DueTimes.caughtUp(rules, held, now, Duration.ZERO);
      }
    }
    Instant first = held.status().nextDue();
    if (held.status().last() == null
        && held.ledger().open().isEmpty()
        && !(schedule instanceof CronSchedule)) {
      // Its first run begins at once, but its whole record may have been lost.
      Instant safe = schedule.after(until, until);
      return !first.isAfter(now) && first.isBefore(safe)
          ? DueTimes.withholdingNext(rules, held, safe)
          : held;
    }
    return held;
  }

  private static boolean wasTurnedOffAfter(Instant due, JobState state) {
    return state.ledger().turnedOff().stream()
        .anyMatch(off -> off.from().isAfter(due) && !off.from().isAfter(state.status().nextDue()));
  }
}
