package io.pacekeeper.jobs.engine;

import java.time.Duration;

/**
 * The deadlines of a job's stop. The end of the lease leaves no time for anything: it counts as
 * past all of them, even before the node has asked for the stop.
 *
 * <pre>
 * asked ---- stopTimeout ---- the run is interrupted
 *                     + 5 s   a run that may overlap is left behind
 *                     + 7 s   the end of the run is left unsaved
 *                     + 10 s  the node may halt the JVM
 * </pre>
 */
final class JobStop {
  /** How much longer than the job's stop timeout the cluster has to wait for the stop. */
  static final Duration MARGIN = Duration.ofSeconds(10);

  private static final long LEAVE_RUN = Duration.ofSeconds(5).toNanos();
  private static final long LEAVE_SAVE = Duration.ofSeconds(7).toNanos();

  /** How long a stop waits for a save that holds no end of a run. */
  private static final long IDLE_STOP = Duration.ofSeconds(10).toNanos();

  /** How long the end of a run has for its save just before the node may halt. */
  private static final long LAST_SAVE = Duration.ofSeconds(2).toNanos();

  private final Duration stopTimeout;
  private boolean asked;
  private boolean begun;
  private long askedNanos;
  private long interruptAtNanos;

  /** How far the stop timeout may be exceeded for a save. */
  private long leaveSave = LEAVE_SAVE;

  JobStop(Duration stopTimeout) {
    this.stopTimeout = stopTimeout;
  }

  /** The node asks for the stop, and may halt the JVM after this timeout. The first call counts. */
  void ask(long nanos, Duration timeout) {
    if (!asked) {
      asked = true;
      askedNanos = nanos;
      interruptAtNanos = nanos + Math.min(stopTimeout.toNanos(), timeout.minus(MARGIN).toNanos());
    }
  }

  boolean isAsked() {
    return asked;
  }

  /** Returns true once, in the first call after the node has asked. */
  boolean tryBegin() {
    boolean first = asked && !begun;
    begun = asked;
    return first;
  }

  /** Returns the nanoseconds until the interrupt of a stop that was asked for. */
  long untilInterrupt(long nanos) {
    return interruptAtNanos - nanos;
  }

  boolean interrupts(long nanos, Duration lease) {
    return overtime(nanos, lease) >= 0;
  }

  /** A run that has already ignored the interrupt of its own timeout gets no more time. */
  boolean leavesRunBehind(boolean ignoresTimeout, long nanos, Duration lease) {
    return asked && (ignoresTimeout || overtime(nanos, lease) >= LEAVE_RUN);
  }

  /** The run goes on. However late it ends, a successor must not repeat it for want of a save. */
  void extendForRun(long nanos, Duration lease) {
    long over = overtime(nanos, lease);
    if (over >= 0 && !lease.isZero()) {
      leaveSave = Math.max(LEAVE_SAVE, over + (over > MARGIN.toNanos() ? IDLE_STOP : LAST_SAVE));
    }
  }

  boolean hasTimeToSave(boolean endOfRun, long nanos, Duration lease) {
    return overtime(nanos, lease) < leaveSave && (endOfRun || nanos - askedNanos < IDLE_STOP);
  }

  /** Returns how far the stop timeout is exceeded. */
  private long overtime(long nanos, Duration lease) {
    if (lease.isZero()) {
      return Long.MAX_VALUE;
    }
    return asked ? nanos - interruptAtNanos : Long.MIN_VALUE;
  }
}
