package io.pacekeeper.core.promise;

import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks until when a node may keep running its services because its peers have extended its lease.
 * The lease lists these peers as its witnesses, and an extension needs a promise from each of them.
 * See rules P2 to P4 in {@code docs/design/peers.md}.
 *
 * <p>A node joins with no witnesses, and adds a peer to its list only after that peer has answered.
 * Nodes with and without this feature can therefore share a cluster, and a rolling restart can turn
 * the feature on or off.
 */
public final class PromisedLease {
  private final long lengthNanos;

  /** The list of the last renewal that was answered as committed. */
  private Witnesses committed = Witnesses.NONE;

  /** The list of the renewals since, any of which may still be written. */
  private Witnesses sent = Witnesses.NONE;

  private long renewedNanos;
  private long round;
  private long askedNanos;
  private final Set<String> missing = new TreeSet<>();
  private @Nullable Long untilNanos;

  public PromisedLease(Duration length) {
    lengthNanos = length.toNanos();
  }

  /** Returns the list for a renewal: the wanted one, unless an earlier change is still open. */
  public Witnesses renewing(Witnesses wanted) {
    if (sent.equals(committed)) {
      sent = wanted;
    }
    return sent;
  }

  /** The newest renewal, which was sent at this time, is committed. */
  public void renewed(long sentNanos) {
    committed = sent;
    renewedNanos = sentNanos;
  }

  /** Returns whether the lease may have this list without another writer. */
  public boolean mayBeStored(Witnesses read) {
    return read.equals(committed) || read.equals(sent);
  }

  /** Returns the incarnations that all have to promise; none if promises cannot count. */
  public Set<String> witnesses() {
    Set<String> all = new TreeSet<>();
    if (!committed.isEmpty() && !sent.isEmpty()) {
      all.addAll(committed.listed().values());
      all.addAll(sent.listed().values());
    }
    return all;
  }

  /** Begins a round with a new number, unless the last one is open and still worth finishing. */
  public void ask(long number, long nowNanos) {
    if (missing.isEmpty() || nowNanos - askedNanos >= lengthNanos / 4) {
      round = number;
      askedNanos = nowNanos;
      missing.clear();
      missing.addAll(witnesses());
    }
  }

  public long round() {
    return round;
  }

  /** Returns the incarnations that have not answered this round. */
  public Set<String> missing() {
    return Collections.unmodifiableSet(missing);
  }

  /** Counts a promise. The caller must still have a valid lease. */
  public void count(PeerMessage promise) {
    if (promise.round() == round && missing.remove(promise.from()) && missing.isEmpty()) {
      long promised = askedNanos + lengthNanos;
      untilNanos = orLater(promised - limitNanos() < 0 ? promised : limitNanos());
    }
  }

  /** Returns the time beyond which no promise reaches. */
  public long limitNanos() {
    return renewedNanos + committed.limit().toNanos();
  }

  /** Returns this time, or the end of the promises if that is later. */
  public long orLater(long nanos) {
    Long until = untilNanos;
    return until != null && until - nanos > 0 ? until : nanos;
  }

  /** Returns whether the promises last beyond this time. */
  public boolean outlasts(long nanos) {
    return orLater(nanos) != nanos;
  }
}
