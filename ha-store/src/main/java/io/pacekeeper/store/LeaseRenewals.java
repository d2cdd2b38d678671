package io.pacekeeper.store;

import com.google.common.collect.Maps;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.status.Freshness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when leases were written. A renewal changes nothing in a lease but its witnesses, so a
 * write that comes on time need not be read. An early, late or missing write is a reason to read
 * the lease. Not thread-safe.
 */
final class LeaseRenewals {
  private static final int BEATS = 8;

  private final Map<String, Beat> renewals = new TreeMap<>();

  /** The time of the store at which the monotonic clock showed 0. */
  private @Nullable Instant origin;

  private static final class Beat {
    final LeaseDocument lease;
    long writtenNanos;
    long readNanos;

    /** How many of the {@link #lookAges} have passed since its last write. */
    int looks;

    /** Whether the store or a notification has told when it was written. */
    boolean dated;

    Beat(LeaseDocument lease, long writtenNanos) {
      this.lease = lease;
      this.writtenNanos = writtenNanos;
    }

    /**
     * Returns the ages at which it is read, because only an answer shows that the store is there.
     */
    long[] lookAges() {
      return new long[] {
        2 * beatNanos(),
        Freshness.LATE.from(lease).toNanos(),
        Freshness.TOO_OLD.from(lease).toNanos()
      };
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
    beat.looks = 0;
    beat.dated = true;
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
      boolean dated = beat != null && beat.dated;
      beat = new Beat(lease, beat == null ? nowNanos : beat.writtenNanos);
      beat.dated = dated;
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

  /** Returns the nodes whose lease has been silent for so long that it is to be read. */
  List<String> fallenSilent(long nowNanos) {
    List<String> silent = new ArrayList<>();
    renewals.forEach((node, beat) -> {
      int due =
          (int)
              LongStream.of(beat.lookAges())
                  .filter(age -> nowNanos - beat.writtenNanos - age >= 0)
                  .count();
      if (beat.lease.state() == State.HELD && due > beat.looks) {
        beat.looks = due;
        silent.add(node);
      }
    });
    return silent;
  }

  /** Takes the times of a full read, which has the time of the store. */
  void setTimes(LeaseTimes times, long nowNanos) {
    Instant now = times.now();
    if (now != null && !times.written().isEmpty()) {
      origin = now.minusNanos(nowNanos);
      times
          .written()
          .forEach((node, written) -> {
            Beat beat = renewals.get(node);
            if (beat != null) {
              beat.writtenNanos = nowNanos - Duration.between(written, now).toNanos();
              beat.dated = true;
            }
          });
    }
  }

  /** Returns when the leases were written, as far as that is known. */
  LeaseTimes times(Moment now) {
    Instant zero = origin == null ? now.wall().minusNanos(now.nanos()) : origin;
    origin = zero;
    return new LeaseTimes(
        Maps.transformValues(
            Maps.filterValues(renewals, beat -> beat.dated),
            beat -> zero.plusNanos(beat.writtenNanos)),
        zero.plusNanos(now.nanos()));
  }

  /** Returns how fresh each lease was when it was last read. */
  Map<String, Freshness> freshness() {
    return Map.copyOf(
        Maps.transformValues(
            renewals,
            beat ->
                Freshness.of(beat.lease, Duration.ofNanos(beat.readNanos - beat.writtenNanos))));
  }

  /** Returns the nanoseconds until a lease falls silent or gets less fresh. */
  long nextNanos(long nowNanos) {
    return renewals.values().stream()
        .filter(beat -> beat.lease.state() == State.HELD)
        .flatMapToLong(
            beat -> LongStream.of(beat.lookAges()).map(age -> beat.writtenNanos + age - nowNanos))
        .filter(left -> left > 0)
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
