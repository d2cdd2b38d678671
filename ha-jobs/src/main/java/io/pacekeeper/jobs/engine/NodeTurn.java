package io.pacekeeper.jobs.engine;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides when a job that keeps failing gives another node a turn. */
final class NodeTurn {
  /** After so many turns the node is hardly the cause, and moves only burden the cluster. */
  private static final int QUICK_TURNS = 3;

  private static final long SLOW_TURN = Duration.ofMinutes(10).toNanos();

  /** A run that began before the order to stop arrives would be asked to end at once. */
  private static final long AWAIT_STOP = Duration.ofSeconds(2).toNanos();

  /** A job that prefers this node would be back before its next run if it left much earlier. */
  private static final Duration AHEAD = Duration.ofMinutes(2);

  private final int moveAfter;
  private final boolean byDefault;
  private boolean tied;
  private long failures;
  private long firstFailureNanos;
  private @Nullable Long releasedNanos;

  NodeTurn(int moveAfter) {
    this.byDefault = moveAfter == 0;
    this.moveAfter = byDefault ? JobRules.SEVERAL : moveAfter;
  }

  boolean isTied() {
    return tied;
  }

  void setTied(boolean value) {
    tied = value;
  }

  /**
   * Counts a failure.
   *
   * @param inARow the failures on all nodes since the last success or cleanup
   */
  void failed(long inARow, long nanos) {
    failures = Math.min(failures + 1, inARow);
    if (failures == 1) {
      firstFailureNanos = nanos;
    }
  }

  /** Ends this turn if it is over, and returns whether it was. */
  boolean ends(long inARow, Duration untilNextRun, long nanos) {
    failures = Math.min(failures, inARow);
    boolean lasted = nanos - firstFailureNanos >= SLOW_TURN;
    // One move shows whether the node is the cause. Each one restarts what is tied to the job.
    boolean worthIt =
        (tied && byDefault)
            ? (lasted && inARow - failures < moveAfter)
            : (lasted || inARow <= (long) QUICK_TURNS * moveAfter);
    boolean ends = failures >= moveAfter && worthIt && untilNextRun.compareTo(AHEAD) <= 0;
    if (ends) {
      failures = 0;
      expectStop(nanos);
    }
    return ends;
  }

  /** The job has asked to move or to restart. */
  void expectStop(long nanos) {
    releasedNanos = nanos;
  }

  /** Returns whether the job is probably about to stop. */
  boolean awaitsStop(long nanos) {
    return releasedNanos != null && nanos - releasedNanos < AWAIT_STOP;
  }
}
