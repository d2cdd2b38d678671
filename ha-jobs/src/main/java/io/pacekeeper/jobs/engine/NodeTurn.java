package io.pacekeeper.jobs.engine;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a job that keeps failing moves to another node, in case the node is the cause. The
 * job's stay on one node is a turn. For example, with the default {@code moveAfter} of 3, the job
 * moves after its third, sixth and ninth failure in a row. From then on it also has to fail on a
 * node for ten minutes before it moves. A job whose move may restart other resources moves only
 * once by default, and only after ten minutes of failures.
 */
final class NodeTurn {
  /**
   * How many times a failing job moves to another node without a minimum stay. After that the node
   * is unlikely to be the cause, and moves only burden the cluster.
   */
  private static final int MAX_QUICK_MOVES = 3;

  private static final long MIN_STAY = Duration.ofMinutes(10).toNanos();

  /**
   * How long a job begins no run after it has asked to move or restart. The order to stop is about
   * to arrive, and would ask a new run to end at once.
   */
  private static final long STOP_ORDER_TIMEOUT = Duration.ofSeconds(2).toNanos();

  /**
   * A failing job leaves its node at most this long before its next run. If the job left much
   * earlier and prefers this node, it would be back before that run.
   */
  private static final Duration MAX_LEAD_TIME = Duration.ofMinutes(2);

  private final int moveAfter;
  private final boolean byDefault;
  private boolean tied;
  private long failures;
  private long firstFailureNanos;
  private @Nullable Long releasedNanos;

  NodeTurn(int moveAfter) {
    this.byDefault = moveAfter == 0;
    this.moveAfter = byDefault ? JobRules.REPEATED_FAILURES : moveAfter;
  }

  boolean isTied() {
    return tied;
  }

  void setTied(boolean value) {
    tied = value;
  }

  /**
   * Counts a failed run of the job on this node.
   *
   * @param inARow the failures on all nodes since the last success or cleanup
   */
  void failed(long inARow, long nanos) {
    failures = Math.min(failures + 1, inARow);
    if (failures == 1) {
      firstFailureNanos = nanos;
    }
  }

  /**
   * Returns whether the job has failed often enough on this node to move to another node now. If
   * so, the count of failures starts again.
   */
  boolean tryEnd(long inARow, Duration untilNextRun, long nanos) {
    failures = Math.min(failures, inARow);
    boolean stayedLongEnough = nanos - firstFailureNanos >= MIN_STAY;
    // A move restarts the resources that are tied to the job, so by default such a job moves only
    // once. One move shows whether the node causes the failures.
    boolean mayMove =
        (tied && byDefault)
            ? (stayedLongEnough && inARow - failures < moveAfter)
            : (stayedLongEnough || inARow <= (long) MAX_QUICK_MOVES * moveAfter);
    boolean ends = failures >= moveAfter && mayMove && untilNextRun.compareTo(MAX_LEAD_TIME) <= 0;
    if (ends) {
      failures = 0;
      expectStop(nanos);
    }
    return ends;
  }

  /** Records that the job has asked to move or to restart, so that an order to stop is expected. */
  void expectStop(long nanos) {
    releasedNanos = nanos;
  }

  /**
   * Returns whether the job has just asked to move or to restart, and so is probably about to stop.
   */
  boolean awaitsStop(long nanos) {
    return releasedNanos != null && nanos - releasedNanos < STOP_ORDER_TIMEOUT;
  }
}
