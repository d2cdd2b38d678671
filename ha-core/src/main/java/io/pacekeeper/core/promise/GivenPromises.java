package io.pacekeeper.core.promise;

import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the promises that this node has given, and decides whether to give another. A promise
 * extends a peer's lease while the store is down. See rule P5 in {@code docs/design/peers.md}.
 *
 * <p>Each request for a promise says whether the peer's renewals are failing. If they have failed
 * for 20 s while this node's own renewals have succeeded, the store works and the peer is cut off
 * from it. This node then refuses the promise, so that the peer's services can fail over. Otherwise
 * the peer would keep its services while it misses all orders, commands and revoked tickets. And if
 * the peer were the DC, the cluster would make no decisions.
 */
public final class GivenPromises {

  private record Given(long round, long nanos, @Nullable Long withoutStoreSince) {}

  private final Map<String, Given> given = new HashMap<>();
  private final long gapNanos;

  /** The last promise to any holder that was forgotten. It stands for all of them. */
  private @Nullable Long forgottenNanos;

  private @Nullable Long renewedNanos;
  private long renewsSinceNanos;

  public GivenPromises(Duration renewEvery) {
    gapNanos = 3 * renewEvery.toNanos();
  }

  /** A renewal of the witness's own lease, which was sent at this time, is committed. */
  public void renewed(long sentNanos) {
    if (renewedNanos == null || sentNanos - renewedNanos > gapNanos) {
      renewsSinceNanos = sentNanos;
    }
    renewedNanos = sentNanos;
  }

  /** Notes a request, and returns whether to answer it. The caller must have a right itself. */
  public boolean grant(PeerMessage request, long nowNanos) {
    Given last = given.get(request.from());
    if (last != null && request.round() <= last.round()) {
      return request.round() == last.round();
    }
    Long since = null;
    if (request.kind() == PeerMessage.Kind.ASK_WITHOUT_STORE) {
      since = Objects.requireNonNullElse(last == null ? null : last.withoutStoreSince(), nowNanos);
      if (hasLostPatience(since)) {
        return false;
      }
    }
    given.put(request.from(), new Given(request.round(), nowNanos, since));
    return true;
  }

  private boolean hasLostPatience(long sinceNanos) {
    return renewedNanos != null
        && Math.min(renewedNanos - sinceNanos, renewedNanos - renewsSinceNanos)
            >= Witnesses.PATIENCE.toNanos();
  }

  /** Returns a time after which this incarnation got no promise, or null if it never got one. */
  public @Nullable Long lastTo(String holder) {
    Given last = given.get(holder);
    return last == null ? forgottenNanos : Long.valueOf(last.nanos());
  }

  /** Forgets all other incarnations. */
  public void retain(Set<String> holders) {
    given.forEach((holder, last) -> {
      if (!holders.contains(holder)
          && (forgottenNanos == null || last.nanos() - forgottenNanos > 0)) {
        forgottenNanos = last.nanos();
      }
    });
    given.keySet().retainAll(holders);
  }
}
