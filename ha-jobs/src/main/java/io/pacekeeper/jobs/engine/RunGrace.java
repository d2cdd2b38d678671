package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobRecord;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes a run's grace: how long the run may go on after its node has lost the lease, so that a
 * short outage of the store does not interrupt a long run. After a failover, the job's next node
 * waits for the grace to end. That wait must not delay the next run, so the grace is at most half
 * the time to the next due time, and is shortened as that time comes near. For example, a job that
 * runs every ten minutes gets at most five minutes.
 */
final class RunGrace {
  /**
   * The longest time for which a run may outlive its node's lease if the job repeats interrupted
   * runs. The time is short, because the job's next node has to wait that long before it repeats
   * the run.
   */
  private static final Duration MAX_IF_REPEATED = Duration.ofMinutes(2);

  /**
   * The shortest grace, which is the time that a run may go on after its node has lost the lease. A
   * shorter grace is rounded down to zero. A grace costs writes to the store, because it is reduced
   * repeatedly as the next due time nears. A few seconds are not worth those writes.
   */
  private static final Duration MIN_GRACE = Duration.ofSeconds(20);

  /**
   * An arbitrary date at which a schedule is sampled to find its period. The period is the longest
   * of the first few gaps between due times after this date. The gaps of a cron schedule can vary,
   * so the date is fixed to give all nodes the same result.
   */
  private static final Instant MEASURED_AT = Instant.parse("2001-01-01T00:00:00Z");

  private static final int MEASURED_GAPS = 4;

  private final boolean fixedDelay;
  private final Duration longest;

  RunGrace(JobRules rules) {
    Schedule schedule = rules.schedule();
    Duration period = Duration.ZERO;
    Instant due = schedule.after(MEASURED_AT, MEASURED_AT);
    for (int gaps = 0;
        gaps < MEASURED_GAPS && period.compareTo(JobRecord.MAX_GRACE.multipliedBy(2)) < 0;
        gaps++) {
      Instant next = schedule.after(due, due);
      Duration gap = Duration.between(due, next);
      period = gap.compareTo(period) > 0 ? gap : period;
      due = next;
    }
    fixedDelay = schedule instanceof Schedule.Delay;
    longest =
        half(
            period,
            rules.repeatInterrupted() || rules.exactlyOnce()
                ? MAX_IF_REPEATED
                : JobRecord.MAX_GRACE);
  }

  /** Returns how long the run in this status may go on after its node has lost the lease. */
  Duration of(JobStatus running, Instant now) {
    return fixedDelay ? longest : half(Duration.between(now, running.nextDue()), longest);
  }

  /**
   * Returns how soon {@code grace} has to be shortened. The grace is the time that the run may go
   * on after its node has lost the lease. A node that takes the job over waits that long, so the
   * grace must shrink as the next due time nears.
   */
  Duration untilTooLong(Duration grace, JobStatus running, Instant now) {
    return fixedDelay
        ? longest
        : Duration.between(now, running.nextDue()).minus(grace).minus(grace.dividedBy(4));
  }

  /**
   * Returns how long to wait after the store was restored from a backup. The restore may have
   * erased the record of a run that is still in progress. Such a run can go on for a limited time
   * after its node's lease has ended. This method assumes the longest time that the job allows.
   *
   * @param sinceLostLeases the time that has certainly passed since all leases from before the
   *     restore ended
   */
  Duration ofLostRun(Duration sinceLostLeases) {
    Duration left = JobRecord.withMargin(longest).minus(sinceLostLeases);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private static Duration half(Duration time, Duration limit) {
    Duration half = Duration.ofSeconds(time.toSeconds() / 2);
    return half.compareTo(MIN_GRACE) < 0 ? Duration.ZERO : half.compareTo(limit) < 0 ? half : limit;
  }
}
