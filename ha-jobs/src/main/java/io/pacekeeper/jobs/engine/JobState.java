package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.LedgerRuns;
import io.pacekeeper.jobs.status.LedgerText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a job stores, and how runs change it. A due time whose run has begun is always in
 * one of three places. While it runs or has retries left, the status names it. After its last
 * attempt has failed, it is open in the ledger, where an administrator can run it again. Finally it
 * has succeeded, or the ledger lists it as dropped. {@link DueTimes} handles the due times whose
 * runs never begin.
 */
record JobState(JobStatus status, JobLedger ledger, Marks marks) {
  /**
   * Parses a job's stored record. Returns null if the job has never started.
   *
   * @throws IllegalArgumentException if the record is damaged
   */
  static @Nullable JobState of(JobRecord record) {
    return JobStatus.of(record.checkpoints())
        .map(
            status ->
                new JobState(status, LedgerText.parse(record.ledger()), Marks.in(record.ledger())))
        .orElse(null);
  }

  JobRecord toRecord(JobRules rules) {
    return toRecord(rules, Duration.ZERO);
  }

  JobRecord toRecord(JobRules rules, Duration grace) {
    List<String> lines = new ArrayList<>(LedgerText.lines(ledger));
    lines.add(marks.line());
    return new JobRecord(
        Completion.saveOf(status, rules.exactlyOnce()),
        lines,
        status.isRunning() ? grace : Duration.ZERO);
  }

  OpenRanges open() {
    return OpenRanges.of(ledger);
  }

  JobState with(JobStatus other) {
    return new JobState(other, ledger, marks);
  }

  JobState with(JobLedger other) {
    return new JobState(status, other, marks);
  }

  JobState with(Marks other) {
    return new JobState(status, ledger, other);
  }

  /**
   * Returns the state with these open due times in its ledger. The withheld due times are also
   * copied into the status, because older nodes and programs read them there.
   */
  JobState with(OpenRanges open) {
    if (open.ranges().isEmpty()
        && open.unlisted() == null
        && ledger.openCount() == 0
        && status.setbacks().withheld() == null) {
      return this;
    }
    return new JobState(
        JobRules.with(status, status.setbacks().withholding(open.withheld())),
        Ledgers.withOpen(ledger, open),
        marks);
  }

  /**
   * Returns the state in which the ledger lists a due time as open for this reason. An earlier
   * entry for that due time is replaced.
   */
  JobState opening(Instant due, Reason reason, int attempts, JobRules rules) {
    return with(open().without(due).plus(due, reason, attempts, rules.schedule()));
  }

  /**
   * Returns how late the job is: the longest of three times. The first is the lateness of the next
   * run. The second is how far the clock is behind the latest due time that has begun, which the
   * status alone does not show. The third is how long a run that makes up for an old due time has
   * been running.
   */
  Duration overdue(Instant now) {
    Instant latest = marks.latest();
    Run last = status.last();
    // Exclude an extra run outside the schedule: its due time is the moment at which it began, so
    // it is not late.
    boolean owed =
        last != null
            && status.isRunning()
            && isMakeUpRun(last)
            && last.dueTime().isBefore(last.began());
    return Collections.max(
        List.of(
            status.overdue(now),
            latest == null ? Duration.ZERO : Duration.between(now, latest),
            last != null && owed ? Duration.between(last.began(), now) : Duration.ZERO));
  }

  private boolean isMakeUpRun(Run last) {
    return ledger.runs().get(0).requested() || !last.dueTime().equals(marks.latest());
  }

  /**
   * Returns when the next run may begin. A run that an administrator has requested does not wait
   * for the schedule, only for the delay after crashes.
   */
  Instant nextRun() {
    Instant held = status.setbacks().heldUntil();
    return held != null && hasRequest(held) ? held : status.nextRun();
  }

  /** Returns whether a due time that an administrator has requested could begin now. */
  boolean hasRequest(Instant now) {
    Instant held = status.setbacks().heldUntil();
    return status.retryAt() == null
        && (held == null || !held.isAfter(now))
        && open().requested() != null;
  }

  /**
   * Returns the state with a run that begins now. A retry comes first. Next come scheduled and
   * requested due times, which alternate. Next comes a withheld due time after which nothing has
   * run. Otherwise the run is an extra run outside the schedule.
   *
   * @param triggered whether an administrator has asked for a run, without naming a due time
   * @param ready false while the application is starting, when requested due times do not alternate
   *     with scheduled due times
   */
  JobState begun(JobRules rules, String node, boolean triggered, boolean ready, Instant now) {
    OpenTimes owed = nextOpenToRun(rules, triggered, ready, now);
    JobStatus next =
        owed == null
            ? rules.begun(status, marks.latest(), now)
            : rules.begunFor(status, owed.first(), owed.attempts() + 1, now);
    Instant due = Objects.requireNonNull(next.last()).dueTime();
    JobLedger updated = LedgerRuns.with(ledger, next, node, triggered || owed != null, List.of());
    return new JobState(next, updated, marks.begun(due)).with(open().without(due));
  }

  private @Nullable OpenTimes nextOpenToRun(
      JobRules rules, boolean triggered, boolean ready, Instant now) {
    boolean due = !status.nextDue().isAfter(now);
    Run last = status.last();
    boolean madeUp = last != null && isMakeUpRun(last);
    if (hasRequest(now) && !(ready && due && madeUp)) {
      return open().requested();
    }
    return triggered && !due && status.retryAt() == null ? withheldFromRunning(rules) : null;
  }

  /**
   * Returns the withheld due times that a trigger runs next, or null: the oldest that would have
   * run by themselves without the restore, and after which nothing has run.
   */
  private @Nullable OpenTimes withheldFromRunning(JobRules rules) {
    OpenTimes oldest = open().withheldFrom(Objects.requireNonNullElse(marks.latest(), Instant.MIN));
    JobStatus.Withheld all = open().withheld();
    return oldest == null || all == null || oldest.attempts() > 0 || !rules.opensMissed()
        ? oldest
        : open().withheldFrom(JobRules.later(oldest.first(), rules.caughtUp(all).get(0)));
  }

  /**
   * Returns the job's state after the current run has ended, where {@code next} is the status with
   * the run's result. A failure without a retry leaves the run's due time open.
   */
  JobState ended(JobRules rules, JobStatus next, List<String> causes) {
    Run run = Objects.requireNonNull(next.last());
    JobState updated = new JobState(next, LedgerRuns.with(ledger, next, "", false, causes), marks);
    if (run.result() == Result.SUCCEEDED) {
      JobState done = updated.with(open().without(run.dueTime()));
      return rules.requiresEachDueTime() ? done : done.droppingUntil(run.dueTime());
    }
    Reason reason = run.result() == Result.FAILED ? Reason.FAILED : Reason.INTERRUPTED;
    return next.retryAt() == null
        ? updated.opening(run.dueTime(), reason, run.attempt(), rules)
        : updated;
  }

  /**
   * Returns the state in which the last run is not retried, and its due time is withheld: the work
   * may have been done, so the due time runs only on request.
   */
  JobState withholdingLast(JobRules rules) {
    Run last = Objects.requireNonNull(status.last());
    return with(JobRules.withoutRetry(status))
        .opening(last.dueTime(), Reason.WITHHELD, last.attempt(), rules);
  }

  /**
   * Returns the state without the open due times up to {@code due}, because the successful run for
   * {@code due} has made up for them. Requested due times stay open.
   */
  JobState droppingUntil(Instant due) {
    return ledger.openCount() == 0
        ? this
        : dropping(open().allUntil(due), open().withoutAllUntil(due));
  }

  JobState cleanedUp(boolean dropsOpen) {
    JobState clean = with(JobRules.cleanedUp(status));
    return dropsOpen ? clean.dropping(open(), OpenRanges.NONE) : clean;
  }

  private JobState dropping(OpenRanges dropped, OpenRanges rest) {
    JobLedger.Span times = dropped.span();
    return (times == null ? this : with(Ledgers.plusDropped(ledger, times))).with(rest);
  }
}
