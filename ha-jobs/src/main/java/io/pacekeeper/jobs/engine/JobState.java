package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.JobRecord;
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
 * Everything that a job stores, and how runs change it. The job never loses track of a due time
 * whose run has begun. While the run is in progress or has retries left, the status names the due
 * time. After the last attempt has failed, the ledger lists the due time as open, so that an
 * administrator can run it again. In the end the due time has succeeded, or the ledger lists it as
 * discarded. {@link DueTimes} handles the due times whose runs never begin.
 *
 * @param status the job's last run, next due time and counts of failures
 * @param ledger the job's history: its latest runs, and its open due times
 * @param bookkeeping internal bookkeeping that tools do not show
 */
record JobState(JobStatus status, JobLedger ledger, JobBookkeeping bookkeeping) {
  /**
   * Parses a job's stored record. Returns null if the job has never started.
   *
   * @throws IllegalArgumentException if the record is damaged
   */
  static @Nullable JobState of(JobRecord record) {
    return JobStatus.of(record.checkpoints())
        .map(status ->
            new JobState(
                status, LedgerText.parse(record.ledger()), JobBookkeeping.in(record.ledger())))
        .orElse(null);
  }

  JobRecord toRecord(JobRules rules) {
    return toRecord(rules, Duration.ZERO);
  }

  JobRecord toRecord(JobRules rules, Duration grace) {
    List<String> lines = new ArrayList<>(LedgerText.lines(ledger));
    lines.add(bookkeeping.line());
    return new JobRecord(
        Completion.saveOf(status, rules.exactlyOnce()),
        lines,
        status.isRunning() ? grace : Duration.ZERO);
  }

  OpenRanges open() {
    return OpenRanges.of(ledger);
  }

  JobState with(JobStatus other) {
    return new JobState(other, ledger, bookkeeping);
  }

  JobState with(JobLedger other) {
    return new JobState(status, other, bookkeeping);
  }

  JobState with(JobBookkeeping other) {
    return new JobState(status, ledger, other);
  }

  /**
   * Returns a copy with a new list of the open due times. Also updates the part of that list that
   * older versions of Pacekeeper read from the job's status: the first and the last due time that
   * are flagged as "may have run already".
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
        bookkeeping);
  }

  /**
   * Returns the state in which a due time is listed as lacking a successful run, for the given
   * reason, so that an administrator can run it. An earlier entry for that due time is replaced.
   */
  JobState opening(Instant due, Reason reason, int attempts, JobRules rules) {
    return with(open().without(due).plus(due, reason, attempts, rules.schedule()));
  }

  /** Returns the last run if it has ended without success and is not tried again, or else null. */
  @Nullable Run finalFailure() {
    Run last = status.last();
    return last == null
            || status.isRunning()
            || last.result() == Result.SUCCEEDED
            || status.retryAt() != null
        ? null
        : last;
  }

  /**
   * Returns how late the job is, for the warning that it is overdue. The result is the longest of
   * three times:
   *
   * <ul>
   *   <li>how long the next run has been due;
   *   <li>how far the clock is behind the latest due time that has begun, because no scheduled run
   *       begins until the clock has caught up;
   *   <li>how long the current run has been going on, if it makes up for an old due time, or if the
   *       job is {@code @manual} and so has no next run.
   * </ul>
   */
  Duration overdue(Instant now) {
    Instant latest = bookkeeping.latest();
    Run last = status.last();
    // "owed" is true if the run in progress makes up for a past due time. The last condition
    // excludes an extra run outside the schedule, whose due time is the moment at which it began.
    boolean owed =
        last != null
            && status.isRunning()
            && isMakeUpRun(last)
            && last.dueTime().isBefore(last.began());
    boolean manual = status.isRunning() && status.nextDue().equals(CronSchedule.NEVER);
    return Collections.max(
        List.of(
            status.overdue(now),
            latest == null ? Duration.ZERO : Duration.between(now, latest),
            last != null && (owed || manual)
                ? Duration.between(last.began(), now)
                : Duration.ZERO));
  }

  private boolean isMakeUpRun(Run last) {
    return ledger.runs().get(0).requested() || !last.dueTime().equals(bookkeeping.latest());
  }

  /**
   * Returns when the next run may begin. A run that an administrator has requested does not wait
   * for the schedule, only for the pause that the job takes after repeated crashes.
   */
  Instant nextRun() {
    Instant held = status.setbacks().heldUntil();
    return held != null && hasRequest(held) ? held : status.nextRun();
  }

  /**
   * Returns whether an administrator has asked to run a past due time, and that run could begin
   * now: no retry is pending, and the job does not pause after crashes.
   */
  boolean hasRequest(Instant now) {
    Instant held = status.setbacks().heldUntil();
    return status.retryAt() == null
        && (held == null || !held.isAfter(now))
        && open().requested() != null;
  }

  /**
   * Returns the state with a run that begins now. The run is the first of these that exists:
   *
   * <ol>
   *   <li>The retry of the last run.
   *   <li>A scheduled run that is due, or the run of a past due time that an administrator has
   *       requested. If both kinds are waiting, they take turns.
   *   <li>If {@code triggered}, the run of a due time that the job holds back because it may have
   *       run already. {@link #withheldFromRunning} chooses that due time.
   *   <li>An extra run outside the schedule.
   * </ol>
   *
   * @param triggered whether an administrator has asked for a run, without naming a due time
   * @param ready false while the application is starting; requested due times then always come
   *     before scheduled due times
   */
  JobState begun(JobRules rules, String node, boolean triggered, boolean ready, Instant now) {
    OpenTimes owed = nextOpenToRun(rules, triggered, ready, now);
    JobStatus next =
        owed == null
            ? rules.begun(status, bookkeeping.latest(), now)
            : rules.begunFor(status, owed.first(), owed.attempts() + 1, now);
    Instant due = Objects.requireNonNull(next.last()).dueTime();
    JobLedger updated = LedgerRuns.with(ledger, next, node, triggered || owed != null, List.of());
    return new JobState(next, updated, bookkeeping.begun(due)).with(open().without(due));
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
   * Chooses a due time for an administrator's "run the job now", among the due times that are
   * flagged as "may have run already", for example after a restore of the store. The choice is the
   * oldest flagged due time that is not before the latest due time for which a run has begun.
   *
   * <p>If that due time was never attempted and {@link JobRules#opensMissed} is true, the choice is
   * further limited to the latest {@code catchUp} due times. For example, with 01:00 to 05:00
   * flagged for an hourly job and a {@code catchUp} of 2, the choice is 04:00.
   *
   * @return a range that begins with the chosen due time, or null if there is none
   */
  private @Nullable OpenTimes withheldFromRunning(JobRules rules) {
    OpenTimes oldest =
        open().withheldFrom(Objects.requireNonNullElse(bookkeeping.latest(), Instant.MIN));
    JobStatus.Withheld all = open().withheld();
    return oldest == null
            || all == null
            || oldest.attempts() > 0
            || !rules.opensMissed(bookkeeping, rules.schedule())
        ? oldest
        : open().withheldFrom(JobRules.later(oldest.first(), rules.caughtUp(all).get(0)));
  }

  /**
   * Returns the job's state after the current run has ended, where {@code next} is the status with
   * the run's result. If the run has failed and will not be retried, its due time is listed for an
   * administrator to run again.
   */
  JobState ended(JobRules rules, JobStatus next, List<String> causes) {
    Run run = Objects.requireNonNull(next.last());
    JobState updated =
        new JobState(next, LedgerRuns.with(ledger, next, "", false, causes), bookkeeping);
    if (run.result() == Result.SUCCEEDED) {
      JobState done = updated.with(open().without(run.dueTime()));
      return rules.requiresEachDueTime(bookkeeping) ? done : done.droppingUntil(run.dueTime());
    }
    Reason reason = run.result() == Result.FAILED ? Reason.FAILED : Reason.INTERRUPTED;
    return next.retryAt() == null
        ? updated.opening(run.dueTime(), reason, run.attempt(), rules)
        : updated;
  }

  /**
   * Returns the state in which the last run is not retried automatically, because its work may
   * already be done. The run's due time is listed for an administrator to check, and runs only on
   * request.
   */
  JobState withholdingLast(JobRules rules) {
    Run last = Objects.requireNonNull(status.last());
    return with(JobRules.withoutRetry(status))
        .opening(last.dueTime(), Reason.WITHHELD, last.attempt(), rules);
  }

  /**
   * Returns the state in which the due times up to {@code due} are no longer listed as lacking a
   * successful run, because the success of {@code due} has made up for them. Due times that an
   * administrator has asked to run stay listed.
   */
  JobState droppingUntil(Instant due) {
    return ledger.openCount() == 0
        ? this
        : dropping(open().allUntil(due), open().withoutAllUntil(due));
  }

  /**
   * Returns the state after {@code pk resource cleanup}. Open due times are dropped only if the
   * command has {@code named} this job.
   */
  JobState cleanedUp(boolean named) {
    JobState clean = with(JobRules.cleanedUp(status));
    return named
        ? clean.with(bookkeeping.withReadsDueTime(false)).dropping(open(), OpenRanges.NONE)
        : clean;
  }

  private JobState dropping(OpenRanges dropped, OpenRanges rest) {
    JobLedger.Span times = dropped.span();
    return (times == null ? this : with(Ledgers.plusDropped(ledger, times))).with(rest);
  }
}
