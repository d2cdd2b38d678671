package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobRecord;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes a run's grace: how long the run may go on after its node has lost the lease. The job's
 * next node waits for the grace to end, so the grace is at most half the time to the next due time,
 * and that wait does not delay the next run. For example, a job that runs every ten minutes gets at
 * most five. The grace is shortened as the next due time comes near.
 */
final class RunGrace {
  /**
   * The longest grace after a lost lease for a job that repeats interrupted runs. It is short,
   * because the job's next node waits for the grace to end before it repeats the run.
   */
  private static final Duration MAX_IF_REPEATED = Duration.ofMinutes(2);

  /**
   * The shortest grace for which a run may outlive its node's lease. A shorter grace becomes zero,
   * because it is not worth the writes that would keep shortening it.
   */
  private static final Duration MIN_GRACE = Duration.ofSeconds(20);

  /**
   * The fixed moment from which a schedule's period is measured, as the longest of a few gaps
   * between due times. So every node computes the same period at any time.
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
   * Returns the time until the run's grace has to be shortened, because a node that waits for the
   * grace to end could be late for the next due time.
   */
  Duration untilTooLong(Duration grace, JobStatus running, Instant now) {
    return fixedDelay
        ? longest
        : Duration.between(now, running.nextDue()).minus(grace).minus(grace.dividedBy(4));
  }

  /**
   * Returns how much longer a run may still be in progress if a restore of the store has lost its
   * record. The run is assumed to have had the job's longest grace.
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
