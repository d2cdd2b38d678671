package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobRecord;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;

/**
 * How long a run asks to outlive the lease of its node: half the time to the next due time. A
 * successor waits that long, so the next run is not put off.
 */
final class RunGrace {
  /** A successor has something to do at once: it repeats the run. */
  private static final Duration IF_REPEATED = Duration.ofMinutes(2);

  /** A shorter one is not worth the writes that shorten it further. */
  private static final Duration SHORTEST = Duration.ofSeconds(20);

  /** The period is the longest of a few gaps from here, so that all nodes always find the same. */
  private static final Instant MEASURED_AT = Instant.parse("2001-01-01T00:00:00Z");

  private static final int MEASURED_GAPS = 4;

  private final boolean followsEachRun;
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
    followsEachRun = schedule instanceof Schedule.Delay;
    longest =
        half(
            period,
            rules.repeatInterrupted() || rules.exactlyOnce() ? IF_REPEATED : JobRecord.MAX_GRACE);
  }

  /** Returns the grace of the run in a status. */
  Duration of(JobStatus running, Instant now) {
    return followsEachRun ? longest : half(Duration.between(now, running.nextDue()), longest);
  }

  /** Returns the time until the wait for a grace could reach the next due time. */
  Duration untilTooLong(Duration grace, JobStatus running, Instant now) {
    return followsEachRun
        ? longest
        : Duration.between(now, running.nextDue()).minus(grace).minus(grace.dividedBy(4));
  }

  /** Returns how much longer a run may go on whose grace the store has lost. */
  Duration ofLostRun(Duration sinceLostLeases) {
    Duration left = JobRecord.withMargin(longest).minus(sinceLostLeases);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private static Duration half(Duration time, Duration limit) {
    Duration half = Duration.ofSeconds(time.toSeconds() / 2);
    return half.compareTo(SHORTEST) < 0 ? Duration.ZERO : half.compareTo(limit) < 0 ? half : limit;
  }
}
