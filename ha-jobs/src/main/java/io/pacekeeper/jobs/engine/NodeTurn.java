package io.pacekeeper.jobs.engine;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a job that keeps failing moves to another node, in case the node is the cause. The
 * "turn" in the name is the job's stay on one node. For example, with the default {@code moveAfter}
 * of 3, the job moves after its third, sixth and ninth failure in a row. From then on it also has
 * to fail on a node for ten minutes before it moves. A job whose move may restart other resources
 * moves only once by default, and only after ten minutes of failures.
 */
final class NodeTurn {
  /**
   * How many times in a row a failing job may move to another node without delay. Before each
   * further move, the job must have been failing on its node for ten minutes, because by then the
   * node is unlikely to be the cause.
   */
  private static final int MAX_QUICK_MOVES = 3;

  private static final long MIN_STAY = Duration.ofMinutes(10).toNanos();

  /**
   * How long a job waits for the cluster's order to stop after it has asked to be moved or
   * restarted. The job begins no run meanwhile, because the stop would cut the run short.
   */
  private static final long STOP_ORDER_TIMEOUT = Duration.ofSeconds(2).toNanos();

  /**
   * A job that keeps failing moves to another node only when its next run is at most this far away.
   * If the job left much earlier and prefers this node, the cluster would move it back before that
   * run, and no other node would be tried.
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
   * @param inARow the failures on all nodes since the last success, or since an administrator has
   *     reset the failures
   * @param nanos the current time on the monotonic clock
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
    // Limit how often a failing job moves. A "tied" job, whose move may restart other services,
    // moves only once by default. (inARow - failures) counts the failures on previous nodes, and is
    // below moveAfter until that move. Any other job moves MAX_QUICK_MOVES times without delay, and
    // then only after failing on a node for MIN_STAY.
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
