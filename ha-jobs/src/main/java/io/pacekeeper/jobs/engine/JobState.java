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
 * All that a job stores, and how its runs change that. A due time that has begun is in one of three
 * states: the status names it, because it runs or has attempts left; it is open in the ledger; or
 * it has succeeded, or the ledger has it as dropped. {@link DueTimes} has those that do not begin.
 */
record JobState(JobStatus status, JobLedger ledger, Marks marks) {
  /**
   * Reads a record. Returns null if the job has never started.
   *
   * @throws IllegalArgumentException if it is damaged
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

  /** The status repeats the withheld times, because older nodes and programs read them there. */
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

  /** Returns the state in which a due time is open for this reason, whatever it was before. */
  JobState opening(Instant due, Reason reason, int attempts, JobRules rules) {
    return with(open().without(due).plus(due, reason, attempts, rules.schedule()));
  }

  /**
   * Returns how late the job is. After a run for an open time, the status alone does not show that
   * it waits for a clock that was ahead. And a time that was owed stays late while it runs.
   */
  Duration overdue(Instant now) {
    Instant latest = marks.latest();
    Run last = status.last();
    // An extra run is due when it begins.
    boolean owed =
        last != null
            && status.isRunning()
            && isMadeUp(last)
            && last.dueTime().isBefore(last.began());
    return Collections.max(
        List.of(
            status.overdue(now),
            latest == null ? Duration.ZERO : Duration.between(now, latest),
            last != null && owed ? Duration.between(last.began(), now) : Duration.ZERO));
  }

  private boolean isMadeUp(Run last) {
    return ledger.runs().get(0).requested() || !last.dueTime().equals(marks.latest());
  }

  /**
   * Returns when the next run may begin. A requested one waits only for the delay after crashes.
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
   * Returns the state with a run that begins now. That is a retry; else what is due and what is
   * requested, in turns; else what is withheld and has had no later run; or else an extra run.
   *
   * @param triggered whether an administrator has asked for a run, without naming a due time
   * @param ready false while what is due has no turn
   */
  JobState begun(JobRules rules, String node, boolean triggered, boolean ready, Instant now) {
    OpenTimes owed = owed(rules, triggered, ready, now);
    JobStatus next =
        owed == null
            ? rules.begun(status, marks.latest(), now)
            : rules.begunFor(status, owed.first(), owed.attempts() + 1, now);
    Instant due = Objects.requireNonNull(next.last()).dueTime();
    JobLedger noted = LedgerRuns.with(ledger, next, node, triggered || owed != null, List.of());
    return new JobState(next, noted, marks.begun(due)).with(open().without(due));
  }

  private @Nullable OpenTimes owed(JobRules rules, boolean triggered, boolean ready, Instant now) {
    boolean due = !status.nextDue().isAfter(now);
    Run last = status.last();
    boolean madeUp = last != null && isMadeUp(last);
    if (hasRequest(now) && !(ready && due && madeUp)) {
      return open().requested();
    }
    return triggered && !due && status.retryAt() == null ? withheldFromRunning(rules) : null;
  }

  /** Returns the first withheld time that would have run by itself, and has had no later run. */
  private @Nullable OpenTimes withheldFromRunning(JobRules rules) {
    OpenTimes oldest = open().withheldFrom(Objects.requireNonNullElse(marks.latest(), Instant.MIN));
    JobStatus.Withheld all = open().withheld();
    return oldest == null || all == null || oldest.attempts() > 0 || !rules.opensMissed()
        ? oldest
        : open().withheldFrom(JobRules.later(oldest.first(), rules.caughtUp(all).get(0)));
  }

  /** Returns the state after the end of its run, given the status after that end. */
  JobState ended(JobRules rules, JobStatus next, List<String> causes) {
    Run run = Objects.requireNonNull(next.last());
    JobState noted = new JobState(next, LedgerRuns.with(ledger, next, "", false, causes), marks);
    if (run.result() == Result.SUCCEEDED) {
      JobState done = noted.with(open().without(run.dueTime()));
      return rules.owesEach() ? done : done.droppingUntil(run.dueTime());
    }
    Reason reason = run.result() == Result.FAILED ? Reason.FAILED : Reason.INTERRUPTED;
    return next.retryAt() == null
        ? noted.opening(run.dueTime(), reason, run.attempt(), rules)
        : noted;
  }

  /** Returns the state in which the last due time is withheld, and not tried again. */
  JobState withholdingLast(JobRules rules) {
    Run last = Objects.requireNonNull(status.last());
    return with(JobRules.withoutRetry(status))
        .opening(last.dueTime(), Reason.WITHHELD, last.attempt(), rules);
  }

  /** Returns the state in which a success has made up for what was open until its due time. */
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
