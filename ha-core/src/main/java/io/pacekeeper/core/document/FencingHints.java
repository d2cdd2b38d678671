package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * Information that a lease's holder publishes for the nodes that may have to fence it. The hints
 * are stored in the lease, because the member document is deleted when the session ends, and is not
 * rewritten with each renewal.
 *
 * <p>See {@code docs/design/fencing.md}.
 *
 * @param session the session timeout that the holder has requested from the store; zero if unknown
 * @param heldSince the store's transaction since which at least one node has always had a valid
 *     lease, as far as the holder knows. {@link #THIS_WRITE} if that period begins with this write
 *     of the lease, and 0 if unknown
 */
public record FencingHints(Duration session, long heldSince) {
  /** Of a cluster without devices, and of older releases. */
  public static final FencingHints NONE = new FencingHints(Duration.ZERO, 0);

  /** Stands for the transaction that writes the lease, whose number the writer cannot know. */
  public static final long THIS_WRITE = Long.MAX_VALUE;

  public FencingHints {
    session = Durations.atMostTenYears(session);
  }
}
