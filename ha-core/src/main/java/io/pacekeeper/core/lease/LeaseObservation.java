package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lease as another node sees it: since when, by the observer's own clock, it has had its current
 * version.
 *
 * <p>The lease can be revoked if it has kept that version for its length and margin, counted from
 * an answer that showed it or a later transaction. The right that the version gave has ended by
 * then.
 *
 * @param created the store's transaction that created the lease, 0 if it is absent
 * @param version its version, -1 if it is absent
 * @param sinceNanos when the first such answer was handled
 * @param waitNanos how long the version must stay the same before the lease can be revoked
 */
public record LeaseObservation(long created, int version, long sinceNanos, long waitNanos) {
  /**
   * How long a lease has to be missing before it is replaced; until then the news may just be late.
   */
  private static final long VACANT_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * Returns the observation of a lease after a new reading.
   *
   * @param before the observation of the reading before, or null
   * @param stored how the lease reads, or null if it is absent
   * @param maxLease how long a lease is taken to last that is absent or unreadable
   * @param nowNanos when the reading is handled, or an earlier moment by which its version was
   *     committed
   */
  public static LeaseObservation of(
      @Nullable LeaseObservation before,
      @Nullable Stored stored,
      Duration maxLease,
      long nowNanos) {
    long created = stored == null ? 0 : stored.created();
    int version = stored == null ? -1 : stored.version();
    if (before != null && before.created == created && before.version == version) {
      return before;
    }
    long wait = waitNanos(stored, maxLease);
    if (before != null && (stored == null || stored.as(LeaseDocument.class) == null)) {
      // A damaged or deleted lease lasts as long as it did before.
      wait = Math.max(wait, before.waitNanos);
    }
    return new LeaseObservation(created, version, nowNanos, wait);
  }

  private static long waitNanos(@Nullable Stored stored, Duration maxLease) {
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    return lease == null
        ? maxLease.toNanos() + maxLease.toNanos() / 10
        : lease.length().toNanos() + lease.margin().toNanos();
  }

  /**
   * Returns when the next step is due if the lease does not change: to revoke it, or to replace a
   * missing one.
   */
  public long dueAtNanos() {
    return sinceNanos + (isAbsent() ? VACANT_NANOS : waitNanos);
  }

  /**
   * Returns whether the right that the observed version gave has ended. A missing lease never
   * lapses: it could have been taken and deleted again in between.
   */
  public boolean hasLapsed(long nowNanos) {
    return !isAbsent() && nowNanos - dueAtNanos() >= 0;
  }

  /** Returns whether the lease has been missing for so long that it has to be replaced. */
  public boolean isVacant(long nowNanos) {
    return isAbsent() && nowNanos - dueAtNanos() >= 0;
  }

  private boolean isAbsent() {
    return version < 0;
  }

  /** Returns the lease that replaces a missing one, and expires like any other. */
  public LeaseDocument substitute() {
    return LeaseDocument.ofNobody(Duration.ofNanos(waitNanos));
  }

  /** Returns the same observation, started again, for an observer that was away. */
  public LeaseObservation afresh(long nowNanos) {
    return new LeaseObservation(created, version, nowNanos, waitNanos);
  }
}
