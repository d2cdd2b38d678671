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
 * Keeps a job from repeating runs that the store has forgotten. The store forgets runs if it is
 * restored from a backup or loses commits. This class calls both events a restore.
 *
 * <p>For example, a backup from 02:30 is restored at 03:30. The run for 03:00 may have happened,
 * although the store has no record of it. So the job <em>withholds</em> 03:00, which then runs only
 * on an administrator's request, and goes on with 04:00.
 *
 * <ul>
 *   <li>Most jobs withhold the due times that {@code catchUp} would have run. They skip older ones,
 *       as after any other downtime.
 *   <li>A job that leaves missed due times open, as with {@code exactlyOnce}, withholds all due
 *       times up to the restore.
 *   <li>If a job with a fixed delay was due before the restore, it is next due one delay after the
 *       restore.
 *   <li>A cron job that has no run in the backup withholds nothing, and begins at its next due time
 *       without a warning.
 * </ul>
 *
 * <p>A host whose clock is ahead could have run a due time that seems to lie after the restore, and
 * the job would repeat that run. So the hosts' clocks must differ by less than the time for which
 * the store was down. They may differ by 10 s more if a running node noticed the restore.
 *
 * @param restoredAt the time of the last restore, or null
 * @param apartAt the time of the last restore that may have reset the store without resetting the
 *     application's tables, or null. Only such a restore can make an {@code exactlyOnce} job repeat
 *     its work
 */
record Restores(@Nullable Instant restoredAt, @Nullable Instant apartAt) {
  /**
   * The allowance for clocks that differ between hosts. An event whose timestamp is at most this
   * long before a restore of the store, such as turning a job on again, may really have happened
   * after the restore.
   */
  private static final Duration SKEW = Duration.ofMinutes(1);

  /**
   * For how long a restore of the store affects jobs that have no stored run. Such a job may be
   * new, or the restore may have erased its runs. During this time the job assumes the latter, and
   * leaves its first run to an administrator. Jobs that are added later count as new.
   */
  private static final Duration CONCERNS_NEW_JOBS = Duration.ofDays(1);

  /**
   * Updates the job's state if the store was restored since the job last checked. Due times that
   * had not succeeded at the time of the backup may have run since. So their pending retries and
   * requests are cancelled, and they run only on a new request of an administrator.
   */
  JobState applyTo(JobRules rules, JobState state) {
    JobBookkeeping bookkeeping = state.bookkeeping();
    if (Objects.equals(restoredAt, bookkeeping.restoredAt())) {
      return state.with(bookkeeping.withExactlyOnce(rules.exactlyOnce()));
    }
    // Find the last restore that may have erased the record of a run but kept the run's work.
    // Normally any restore can do that. With exactlyOnce, record and work are committed together,
    // so only a restore of the store without the application's tables can (apartAt).
    Instant until = bookkeeping.exactlyOnce() ? apartAt : restoredAt;
    JobState updated =
        state.with(
            new JobBookkeeping(
                bookkeeping.latest(),
                rules.exactlyOnce(),
                restoredAt,
                until,
                bookkeeping.onTimeAt(),
                bookkeeping.readsDueTime()));
    if (until == null || until.equals(bookkeeping.withholdsUntil())) {
      return updated;
    }
    updated = withoutOffUntil(updated.with(updated.open().withheldUntil(until)), until);
    Run last = state.status().last();
    boolean retried =
        last != null && state.status().retryAt() != null && !last.began().isAfter(until);
    return retried ? updated.withholdingLast(rules) : updated;
  }

  /**
   * Corrects the recorded periods in which the job was turned off, after a restore of the store.
   * For example, a job is off in Monday's backup, which is restored on Wednesday. The job may have
   * been turned on and have run on Tuesday. So the job counts as off only from Wednesday on.
   * Periods that ended well before the restore stay as they are.
   */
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

  /**
   * Advances the job past the missed due times up to the last restore of the store, because they
   * may have run already. They are listed for an administrator to check, and run only on request.
   */
  static JobState withheld(JobRules rules, JobState state, Instant now) {
    Instant restored = state.bookkeeping().withholdsUntil();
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
        && !(schedule instanceof CronSchedule)
        && !first.isAfter(schedule.first(restored.plus(CONCERNS_NEW_JOBS)))) {
      // The job seems never to have run, but the restore from a backup may have erased the record
      // of a recent run. So if the first run is due now, postpone it until one period (the fixed
      // rate or delay) after the restore.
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
