package io.pacekeeper.store;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when leases were written. A renewal changes nothing in a lease but its witnesses, so a
 * write that comes on time need not be read. An early, late or missing write is a reason to read
 * the lease. Not thread-safe.
 */
final class LeaseRenewals {
  private static final int BEATS = 8;

  private final Map<String, Beat> renewals = new TreeMap<>();

  private static final class Beat {
    final LeaseDocument lease;
    long writtenNanos;
    long readNanos;

    /** Whether the lease has been read since it fell silent. */
    boolean looked;

    Beat(LeaseDocument lease, long writtenNanos) {
      this.lease = lease;
      this.writtenNanos = writtenNanos;
    }

    long beatNanos() {
      return lease.length().toNanos() / BEATS;
    }
  }

  /** Records a write of a lease, and returns whether the lease must be read. */
  boolean written(String node, long nowNanos) {
    Beat beat = renewals.get(node);
    if (beat == null) {
      return true;
    }
    long since = nowNanos - beat.writtenNanos;
    beat.writtenNanos = nowNanos;
    beat.looked = false;
    boolean onTheBeat = since >= beat.beatNanos() * 3 / 4 && since <= beat.beatNanos() * 3 / 2;
    return beat.lease.state() != State.HELD || !onTheBeat;
  }

  /** Records a read of a lease. Null means that it is absent or unreadable. */
  void read(String node, @Nullable LeaseDocument lease, long nowNanos) {
    if (lease == null) {
      renewals.remove(node);
      return;
    }
    Beat beat = renewals.get(node);
    if (beat == null || !beat.lease.equals(lease)) {
      beat = new Beat(lease, beat == null ? nowNanos : beat.writtenNanos);
      renewals.put(node, beat);
    }
    beat.readNanos = nowNanos;
  }

  /** Returns whether a lease was not read for a quarter of its length. */
  boolean isOld(String node, long nowNanos) {
    Beat beat = renewals.get(node);
    return beat == null || nowNanos - beat.readNanos >= 2 * beat.beatNanos();
  }

  /** Starts afresh after a reconnection, because writes may have been missed. */
  void clear() {
    renewals.clear();
  }

  /** Returns the nodes whose lease has fallen silent and has not been read since. */
  List<String> fallenSilent(long nowNanos) {
    List<String> silent = new ArrayList<>();
    renewals.forEach(
        (node, beat) -> {
          if (beat.lease.state() == State.HELD
              && !beat.looked
              && nowNanos - beat.writtenNanos - 2 * beat.beatNanos() >= 0) {
            beat.looked = true;
            silent.add(node);
          }
        });
    return silent;
  }

  /** Returns a warning for each node whose lease is about to end. Its text does not change. */
  SortedMap<String, String> warnings(long nowNanos) {
    SortedMap<String, String> warnings = new TreeMap<>();
    renewals.forEach(
        (node, beat) -> {
          long half = beat.lease.length().toNanos() / 2;
          if (beat.lease.state() == State.HELD && nowNanos - beat.writtenNanos - half >= 0) {
            String text =
                "%s has not renewed its lease for %s or longer: if it does not soon, its services are started elsewhere"
                    .formatted(node, Durations.format(Duration.ofNanos(half)));
            warnings.put(node, text);
          }
        });
    return warnings;
  }

  /** Returns the nanoseconds until a lease falls silent or gets a warning. */
  long nextNanos(long nowNanos) {
    long next = Long.MAX_VALUE;
    for (Beat beat : renewals.values()) {
      if (beat.lease.state() == State.HELD) {
        long at = beat.looked ? beat.lease.length().toNanos() / 2 : 2 * beat.beatNanos();
        long left = beat.writtenNanos + at - nowNanos;
        next = left > 0 ? Math.min(next, left) : next;
      }
    }
    return next;
  }
}
