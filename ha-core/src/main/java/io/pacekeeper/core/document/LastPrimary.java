package io.pacekeeper.core.document;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Records on which node a service was last promoted, and thus which node has the newest data. The
 * node's own report cannot serve as this record, because it is replaced when the node's JVM
 * restarts. The two fields of the wait repeat what follows from the {@link ReplicaScores}, for a DC
 * of 0.11.0.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 *
 * @param resource the promotable service, or the first member of its group
 * @param token the fencing token of the promotion
 * @param awaitedFrom the DC's next fencing token at the time when the wait for this node began, so
 *     an instance with a smaller token was started before the wait; 0 if there is no wait
 * @param awaitedUntil when the wait ends; null if there is no wait, or if its time is not running
 *     yet because no node can start an instance
 */
public record LastPrimary(
    String resource, String node, long token, long awaitedFrom, @Nullable Instant awaitedUntil) {

  public static LastPrimary of(String resource, String node, long token) {
    return new LastPrimary(resource, node, token, /* awaitedFrom= */ 0, /* awaitedUntil= */ null);
  }

  public boolean isAwaited() {
    return awaitedFrom > 0;
  }

  /**
   * Returns this record as of {@code now}: if {@code awaitedUntil} has passed, the result no longer
   * makes a promotion wait for the node.
   */
  public LastPrimary at(Instant now) {
    return awaitedUntil == null || now.isBefore(awaitedUntil) ? this : notAwaited();
  }

  public LastPrimary awaited(long from, @Nullable Instant until) {
    return new LastPrimary(resource, node, token, from, until);
  }

  public LastPrimary notAwaited() {
    return of(resource, node, token);
  }
}
