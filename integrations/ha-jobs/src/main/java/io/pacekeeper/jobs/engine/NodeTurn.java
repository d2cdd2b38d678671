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

  private final int moveAfter;
  private long failures;
  private long firstFailureNanos;
  private @Nullable Long releasedNanos;

  NodeTurn(int moveAfter) {
    this.moveAfter = moveAfter;
  }

  /**
   * Counts a failure, and returns whether it ends this turn.
   *
   * @param inARow the failures on all nodes since the last success or cleanup
   */
  boolean endsWithFailure(long inARow, long nanos) {
    failures = Math.min(failures + 1, inARow);
    if (failures == 1) {
      firstFailureNanos = nanos;
    }
    boolean ends =
        moveAfter > 0
            && failures >= moveAfter
            && (inARow <= (long) QUICK_TURNS * moveAfter || nanos - firstFailureNanos >= SLOW_TURN);
    if (ends) {
      failures = 0;
      releasedNanos = nanos;
    }
    return ends;
  }

  /** Returns whether the job is probably about to move. */
  boolean awaitsStop(long nanos) {
    return releasedNanos != null && nanos - releasedNanos < AWAIT_STOP;
  }
}
