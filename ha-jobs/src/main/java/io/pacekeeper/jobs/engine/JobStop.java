package io.pacekeeper.jobs.engine;

import java.time.Duration;

/**
 * The deadlines for stopping a job. A run in progress gets the job's stop timeout to finish, and
 * the further deadlines count from the end of that timeout. For example, with a stop timeout of 30
 * s, the run is interrupted after 30 s, and the node may end the JVM after 40 s. Once the node's
 * lease has ended, all deadlines count as passed, even if the node has not yet asked for the stop.
 *
 * <pre>
 * asked ---- stopTimeout ---- the run is interrupted
 *                     + 5 s   with mayOverlap, the job stops without waiting for the run
 *                     + 7 s   the job gives up storing the end of the run
 *                     + 10 s  the node may end the JVM
 * </pre>
 */
final class JobStop {
  /**
   * How much longer than the job's {@code stopTimeout} the cluster waits for the job to stop. A run
   * is interrupted after {@code stopTimeout}, and then needs time to end and to store its result.
   */
  static final Duration MARGIN = Duration.ofSeconds(10);

  private static final long ABANDON_RUN_AFTER = Duration.ofSeconds(5).toNanos();
  private static final long ABANDON_SAVE_AFTER = Duration.ofSeconds(7).toNanos();

  /**
   * How long a stopping job waits for the store to confirm its final state. The job may wait longer
   * if that state includes a run's result that is not stored yet.
   */
  private static final long IDLE_SAVE_TIMEOUT = Duration.ofSeconds(10).toNanos();

  /**
   * The minimum time that a stopping job gets to store the result of an interrupted run, counted
   * from the end of that run.
   */
  private static final long FINAL_SAVE_TIMEOUT = Duration.ofSeconds(2).toNanos();

  private final Duration stopTimeout;
  private boolean requested;
  private boolean begun;
  private long requestedNanos;
  private long interruptAtNanos;

  /**
   * The deadline for a stopping job's last write to the store, in nanoseconds after the job's
   * {@code stopTimeout} has expired. Past this deadline, the job stops without the store's answer.
   */
  private long abandonSaveAfter = ABANDON_SAVE_AFTER;

  JobStop(Duration stopTimeout) {
    this.stopTimeout = stopTimeout;
  }

  /**
   * Records that the node has asked the job to stop, and may end the JVM if the stop takes longer
   * than {@code timeout}. Only the first call has an effect.
   */
  void request(long nanos, Duration timeout) {
    if (!requested) {
      requested = true;
      requestedNanos = nanos;
      interruptAtNanos = nanos + Math.min(stopTimeout.toNanos(), timeout.minus(MARGIN).toNanos());
    }
  }

  boolean isRequested() {
    return requested;
  }

  /** Returns true exactly once: in the first call after the node has asked the job to stop. */
  boolean tryBegin() {
    boolean first = requested && !begun;
    begun = requested;
    return first;
  }

  /**
   * Returns the nanoseconds until the stop interrupts the run. Valid only after the node has asked
   * for the stop.
   */
  long untilInterrupt(long nanos) {
    return interruptAtNanos - nanos;
  }

  boolean interrupts(long nanos, Duration lease) {
    return overtime(nanos, lease) >= 0;
  }

  /**
   * Returns whether the stopping job gives up waiting for its run. Normally that happens 5 s after
   * the job's {@code stopTimeout}.
   *
   * @param ignoresTimeout whether the run was interrupted earlier for exceeding the job's {@code
   *     timeout}, and has not ended. The job then does not wait at all
   */
  boolean leavesRunBehind(boolean ignoresTimeout, long nanos, Duration lease) {
    return requested && (ignoresTimeout || overtime(nanos, lease) >= ABANDON_RUN_AFTER);
  }

  /**
   * Postpones the time at which the stopping job gives up writing to the store, while its run
   * continues past the stop timeout. Even a run that ends late needs time to store that it has
   * ended. Otherwise the node that takes the job over could repeat the run.
   */
  void extendForRun(long nanos, Duration lease) {
    long over = overtime(nanos, lease);
    if (over >= 0 && !lease.isZero()) {
      abandonSaveAfter =
          Math.max(
              ABANDON_SAVE_AFTER,
              over + (over > MARGIN.toNanos() ? IDLE_SAVE_TIMEOUT : FINAL_SAVE_TIMEOUT));
    }
  }

  boolean hasTimeToSave(boolean endOfRun, long nanos, Duration lease) {
    return overtime(nanos, lease) < abandonSaveAfter
        && (endOfRun || nanos - requestedNanos < IDLE_SAVE_TIMEOUT);
  }

  /**
   * Returns the nanoseconds since the deadline at which a stopping job interrupts its run; negative
   * before that deadline. Returns {@link Long#MAX_VALUE} once the node's lease has ended, so that
   * all deadlines of the stop count as passed.
   */
  private long overtime(long nanos, Duration lease) {
    if (lease.isZero()) {
      return Long.MAX_VALUE;
    }
    return requested ? nanos - interruptAtNanos : Long.MIN_VALUE;
  }
}
