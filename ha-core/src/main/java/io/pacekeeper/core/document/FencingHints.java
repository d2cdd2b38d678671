package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * What the holder of a lease tells the nodes that call fencing devices. The hints are a part of the
 * lease, because the member document ends with the session, and does not change with a renewal.
 *
 * <p>See {@code docs/design/fencing.md}.
 *
 * @param session the session timeout that the holder has asked the store for; zero if unknown
 * @param heldSince the transaction since which the holder knows that some node has always had a
 *     valid lease; {@link #THIS_WRITE} after a gap, and 0 if the holder does not say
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
