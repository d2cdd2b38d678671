package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.Grace;
import org.jspecify.annotations.Nullable;

/**
 * The grace of a run as a successor sees it. Observe it only after the order to start the job: the
 * earlier activation has then stopped, or its lease is over.
 *
 * @param token the fencing token of that activation
 * @param sinceNanos when a read first showed a grace with this token
 * @param grace what the last read showed
 */
public record GraceObservation(long token, long sinceNanos, Grace grace) {
  /** Returns the observation after a read that was answered now. */
  public static GraceObservation of(
      @Nullable GraceObservation before, long token, Grace grace, long nowNanos) {
    return new GraceObservation(
        token, before != null && before.token == token ? before.sinceNanos : nowNanos, grace);
  }

  public long dueAtNanos() {
    return sinceNanos + grace.waitAfterLease().toNanos();
  }

  /** Returns whether the checkpoints may be taken over, if they are still as they were read. */
  public boolean hasLapsed(long nowNanos) {
    return nowNanos - dueAtNanos() >= 0;
  }
}
