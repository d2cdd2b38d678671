package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes a run's grace period: how long the run may continue after its node has lost the lease,
 * so that a short outage of the store does not interrupt a long run. After a failover, the job's
 * next node waits for the grace period to end. That wait should not delay the next run, so the
 * grace period is at most half the time to the next due time, and is shortened as that time comes
 * near. For example, a job that runs every ten minutes gets at most five minutes.
 */
final class RunGrace {
  /**
   * The longest time for which a run may outlive its node's lease if the job repeats interrupted
   * runs. The time is short, because the job's next node has to wait that long before it repeats
   * the run.
   */
  private static final Duration MAX_IF_REPEATED = Duration.ofMinutes(2);

  /**
   * The shortest useful grace: the time for which a run may go on after its node has lost the
   * lease. A shorter grace is rounded down to zero, because each change of the grace costs a write
   * to the store.
   */
  private static final Duration MIN_GRACE = Duration.ofSeconds(20);

  private final boolean fixedDelay;
  private final Duration longest;

  RunGrace(JobRules rules) {
    Schedule schedule = rules.schedule();
    Duration period = schedule.periodUpTo(JobRecord.MAX_GRACE.multipliedBy(2));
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
   * Returns how much longer the job must wait before it runs again after the store was restored
   * from a backup. A run that is missing from the backup may still be in progress, because a run
   * may outlive its node's lease. The result is the job's limit for that, plus a margin, minus
   * {@code sinceLostLeases}; never negative.
   *
   * @param sinceLostLeases how long ago, at least, all node leases from before the restore ended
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
