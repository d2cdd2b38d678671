package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import io.pacekeeper.jobs.status.LedgerRuns;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Brings a job's stored history up to date after a node of version 0.5 or older has had the job.
 * Such a node stores only the job's status with the last run, so this class derives the missing
 * entries from the status. For example, the due time of a failed run that only the status names is
 * listed for an administrator to run again. A due time that the old node may have run with success
 * must never be offered for another run.
 *
 * <p>For that reason, due times that were withheld between two restores of the store are only
 * counted, and not listed.
 */
final class OlderRecords {
  private OlderRecords() {}

  static JobState updated(JobRules rules, JobState stored, boolean beganExactlyOnce) {
    JobStatus status = stored.status();
    Withheld withheld = status.setbacks().withheld();
    JobState state = stored;
    if (!Objects.equals(withheld, stored.open().withheld())) {
      state = withWithheld(rules, state, withheld);
    }
    Run last = status.last();
    if (last == null || LedgerRuns.includes(stored.ledger(), status)) {
      return state;
    }
    state = state.with(state.bookkeeping().begun(last.dueTime()).withExactlyOnce(beganExactlyOnce));
    Entry newestEntry = stored.ledger().runs().stream().findFirst().orElse(null);
    boolean repeats = rules.repeatInterrupted() || rules.exactlyOnce();
    if (newestEntry != null
        && newestEntry.result() == Result.RUNNING
        && !newestEntry.dueTime().equals(last.dueTime())
        && !repeats) {
      state =
          state.opening(newestEntry.dueTime(), Reason.INTERRUPTED, newestEntry.attempt(), rules);
    }
    Entry failure = stored.ledger().lastFailure();
    Instant success = status.lastSuccess();
    if (failure != null && success != null && success.isAfter(failure.began())) {
      JobLedger ledger = state.ledger();
      state = state.with(Ledgers.withRuns(ledger, ledger.runs(), null));
      state =
          rules.requiresEachDueTime(state.bookkeeping())
              ? state
              : state.droppingUntil(failure.dueTime());
    }
    Instant abandoned = status.setbacks().abandoned();
    if (abandoned != null) {
      state = state.opening(abandoned, Reason.FAILED, 1, rules);
    }
    if (status.isRunning()) {
      return state.with(LedgerRuns.including(state.ledger(), status));
    }
    JobState ended =
        state.ended(
            rules, state.status(), last.failure().isEmpty() ? List.of() : List.of(last.failure()));
    boolean held =
        withheld != null
            && withheld.first().equals(last.dueTime())
            && last.result() != Result.SUCCEEDED;
    return held ? ended.withholdingLast(rules) : ended;
  }

  /**
   * Rebuilds the list of withheld due times from a status that version 0.5 or older has stored. A
   * withheld due time runs only on an administrator's request, because it may have run already and
   * a restore from a backup has erased the record.
   *
   * @param times the first and the last withheld due time, or null if there are none. The old
   *     version stores only these two, so the due times in between are computed from the schedule
   */
  private static JobState withWithheld(JobRules rules, JobState stored, @Nullable Withheld times) {
    // A node of version 0.5 or older has run the job without updating its history. The history is
    // still right for due times before "known", the latest due time that it records as begun. So
    // rebuild only the entries from "known" on.
    Instant known = Objects.requireNonNullElse(stored.bookkeeping().latest(), Instant.MIN);
    OpenRanges open = stored.open().withoutWithheldFrom(known);
    if (times == null) {
      return stored.with(open);
    }
    Run last = stored.status().last();
    Schedule schedule = Schedule.parseOrNull(stored.status().schedule());
    for (Instant due :
        schedule == null ? List.of(times.last()) : rules.with(schedule).caughtUp(times)) {
      boolean certain =
          last == null
              || due.isAfter(last.dueTime())
              || due.equals(times.first())
              || due.equals(times.last());
      if (certain && !due.isBefore(known)) {
        open =
            open.without(due)
                .plus(due, Reason.WITHHELD, 0, schedule == null ? rules.schedule() : schedule);
      } else if (due.isAfter(known)) {
        open = open.plusUnlisted(due);
      }
    }
    return stored.with(open);
  }
}
