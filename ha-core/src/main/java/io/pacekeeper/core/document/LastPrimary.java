package io.pacekeeper.core.document;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Records on which node a service was last promoted, and thus which node has the newest data. The
 * node's report cannot tell that, because it is replaced when the node's JVM restarts.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 *
 * @param resource the promotable service, or the first member of its group
 * @param token the fencing token of the promotion
 * @param awaitedFrom the first fencing token after all instances were down; 0 if the next promotion
 *     does not wait for this node
 * @param awaitedUntil when that wait ends; null until some node is able to start an instance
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
   * Returns this record, with its wait for the node removed if that wait has ended by {@code now}.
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
