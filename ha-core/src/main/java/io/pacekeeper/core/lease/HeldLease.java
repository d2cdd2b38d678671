package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lease as its holder sees it: until when, by its own clock, the holder may run resources.
 *
 * <p>Every renewal is a compare-and-set. It extends the lease only if it was committed, and counts
 * from the moment before it was sent. If the holder finds a version that it did not write, it has
 * lost the lease.
 *
 * <p>See {@code docs/design/lease.md}.
 *
 * @param document the content that the holder has written, in which only the witnesses and the
 *     hints change
 * @param version the last version that the holder has written, as far as it knows
 * @param untilNanos when the lease expires, on the holder's monotonic clock
 * @param sentNanos when the renewal under way was sent, or null if none is
 * @param unsure whether a renewal got no clear answer, so that the version has to be read
 * @param lost whether the lease cannot be renewed any more
 */
public record HeldLease(
    LeaseDocument document,
    int version,
    long untilNanos,
    @Nullable Long sentNanos,
    boolean unsure,
    boolean lost) {

  /** Returns a lease that was taken by a write sent at this time. */
  public static HeldLease taken(LeaseDocument document, int version, long sentNanos) {
    return new HeldLease(
        document, version, sentNanos + document.length().toNanos(), null, false, false);
  }

  /** Returns a lease that this incarnation holds, but that gives no right before it is renewed. */
  public static HeldLease lapsed(LeaseDocument document, int version, long nowNanos) {
    return new HeldLease(document, version, nowNanos, null, false, false);
  }

  /** Returns whether a renewal can be sent. */
  public boolean canRenew() {
    return sentNanos == null && !unsure && !lost;
  }

  /** A renewal is about to be sent. */
  public HeldLease renewing(long nowNanos) {
    return new HeldLease(document, version, untilNanos, nowNanos, unsure, lost);
  }

  /** The renewal under way was committed with this version. */
  public HeldLease renewed(int newVersion) {
    if (sentNanos == null) {
      throw new IllegalStateException("no renewal is under way");
    }
    long until = sentNanos + document.length().toNanos();
    return new HeldLease(
        document, newVersion, until - untilNanos > 0 ? until : untilNanos, null, unsure, lost);
  }

  /** The renewal was refused or got no clear answer, so it extends nothing. */
  public HeldLease unanswered() {
    return new HeldLease(document, version, untilNanos, null, true, lost);
  }

  /**
   * The lease was read. This is ignored while a renewal is under way, and has to be repeated
   * afterwards.
   *
   * @param stored how it reads, or null if it is absent
   */
  public HeldLease observed(@Nullable Stored stored) {
    if (lost || sentNanos != null) {
      return this;
    }
    if (stored == null || !document.equals(stored.document()) || stored.version() < version) {
      return new HeldLease(document, version, untilNanos, null, unsure, true);
    }
    return new HeldLease(document, stored.version(), untilNanos, null, false, false);
  }

  /** Returns a lease that is never renewed again. */
  public HeldLease givenUp() {
    return new HeldLease(document, version, untilNanos, sentNanos, unsure, true);
  }

  /** Returns whether the right is valid at this time. */
  public boolean isValidAt(long nowNanos) {
    return nowNanos - untilNanos < 0;
  }

  /** Returns the same lease with other witnesses. */
  public HeldLease with(Witnesses witnesses) {
    return new HeldLease(document.with(witnesses), version, untilNanos, sentNanos, unsure, lost);
  }

  /** Returns the same lease with other hints. */
  public HeldLease with(FencingHints hints) {
    return new HeldLease(document.with(hints), version, untilNanos, sentNanos, unsure, lost);
  }

  /** Returns whether a whole interval has passed since a renewal was due. */
  public boolean hasMissedARenewal(Duration renewEvery, long nowNanos) {
    return nowNanos - untilNanos + document.length().toNanos() > 2 * renewEvery.toNanos();
  }
}
