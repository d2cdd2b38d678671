package io.pacekeeper.core.document;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node of a service's last promotion. A report ends with its JVM, so only this record tells
 * which node has the newest data after that JVM has ended.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 *
 * @param resource the promotable service, or the first member of its group
 * @param token the token of the promotion
 * @param awaitedFrom the first token after all instances were down; 0 if the role does not wait for
 *     the node
 * @param awaitedUntil when the wait ends; null until any node could start an instance
 */
public record LastPrimary(
    String resource, String node, long token, long awaitedFrom, @Nullable Instant awaitedUntil) {

  /** Creates the record of a primary for which the role does not wait. */
  public static LastPrimary of(String resource, String node, long token) {
    return new LastPrimary(resource, node, token, /* awaitedFrom= */ 0, /* awaitedUntil= */ null);
  }

  public boolean isAwaited() {
    return awaitedFrom > 0;
  }

  /** Returns the record without a wait that is over. */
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
