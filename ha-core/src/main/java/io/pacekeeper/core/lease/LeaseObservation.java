package io.pacekeeper.core.lease;

import com.google.common.collect.Ordering;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseAge;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long another node's lease has gone without a renewal, by the observer's own clock.
 * Each renewal changes the lease's version.
 *
 * <p>The observer may revoke the lease once the version has stayed the same for the lease's length
 * plus a safety margin. By then the lease has expired on the holder's clock too. The margin allows
 * the clocks to differ in rate by 10%, because chrony slews a clock by up to 8.3% by default.
 *
 * <p>A lease may list witnesses: peers that can extend it while the store is down. Each extension
 * needs a promise from every witness. So the observer must also wait until one of the witnesses has
 * made no promise for the lease's length plus the margin. Extensions have an upper limit, and once
 * that limit has passed, the observer need not wait for any witness.
 *
 * <p>See {@code docs/design/lease.md}.
 *
 * @param created the store's transaction that created the lease; 0 if the lease is absent
 * @param version the lease's version; -1 if the lease is absent
 * @param sinceNanos when the wait began: the first time at which the observer knew that the write
 *     of this version was committed
 * @param waitNanos how long the version must stay the same until the lease has expired, ignoring
 *     promises
 * @param longestWaitNanos like {@code waitNanos}, but including the longest extension by promises
 * @param promisedByNanos a time after which one of the witnesses has made no promise, or null if no
 *     such time is known
 */
public record LeaseObservation(
    long created,
    int version,
    long sinceNanos,
    long waitNanos,
    long longestWaitNanos,
    @Nullable Long promisedByNanos) {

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
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    long unknown = maxLease.toNanos() + maxLease.toNanos() / 10;
    if (before != null && before.created == created && before.version == version) {
      // A longer limit may become known only during the wait.
      return lease == null && unknown > before.waitNanos
          ? new LeaseObservation(created, version, before.sinceNanos, unknown, unknown, null)
          : before;
    }
    if (lease != null) {
      long wait = lease.length().toNanos() + lease.margin().toNanos();
      return new LeaseObservation(
          created, version, nowNanos, wait, lease.longestWait().toNanos(), null);
    }
    long wait = unknown;
    if (before != null) {
      // A damaged or deleted lease lasts as long as it did before.
      wait = Math.max(wait, before.longestWaitNanos);
    }
    return new LeaseObservation(created, version, nowNanos, wait, wait, null);
  }

  /** Returns this {@code max-lease}, or a longer one that the report or orders of a node name. */
  public static Duration maxLeaseOf(
      String node, Duration known, Function<DocumentKey, @Nullable Stored> documents) {
    Duration longest = known;
    Stored report = documents.apply(DocumentKey.report(node));
    if (report != null && report.document() instanceof ReportDocument read) {
      longest = Ordering.natural().max(longest, read.maxLease());
    }
    Stored orders = documents.apply(DocumentKey.orders(node));
    if (orders != null && orders.document() instanceof OrdersDocument read) {
      longest = Ordering.natural().max(longest, read.maxLease());
    }
    return longest;
  }

  /** Returns the same observation, given that a witness has promised nothing after this time. */
  public LeaseObservation promisedBy(long nanos) {
    return new LeaseObservation(created, version, sinceNanos, waitNanos, longestWaitNanos, nanos);
  }

  /**
   * Returns the same observation after a look at the leases of its witnesses. One whose lease is
   * over promises nothing any more.
   *
   * @param stored the observed lease
   * @param documents what was read before this time
   */
  public LeaseObservation withEndedWitnesses(
      @Nullable Stored stored, Function<DocumentKey, @Nullable Stored> documents, long nowNanos) {
    if (promisedByNanos == null
        && stored != null
        && stored.document() instanceof LeaseDocument lease) {
      for (Map.Entry<String, String> witness : lease.witnesses().listed().entrySet()) {
        if (hasEnded(
            witness.getValue(), documents.apply(DocumentKey.lease(witness.getKey())), stored)) {
          return promisedBy(nowNanos);
        }
      }
    }
    return this;
  }

  /**
   * Returns the same observation by a JVM of the holder's name on this machine. After a reboot the
   * holder runs on no promises. Its renewals are still waited for, in case two machines look alike.
   */
  public LeaseObservation onMachine(@Nullable LeaseDocument lease, Machine own) {
    return lease != null && own.isRebootOf(lease.witnesses().holder())
        ? promisedBy(sinceNanos)
        : this;
  }

  /**
   * Returns the same observation, given what others have waited for the limit of this version.
   *
   * @param fencing the node's fencing document, read before this time
   */
  public LeaseObservation withNotedAge(
      @Nullable Stored stored, @Nullable FencingDocument fencing, long nowNanos) {
    if (stored == null || !(stored.document() instanceof LeaseDocument lease)) {
      return this;
    }
    long left = lease.longestWait().minus(LeaseAge.of(stored, fencing)).toNanos();
    long longest = Math.max(waitNanos, nowNanos - sinceNanos + left);
    return longest < longestWaitNanos
        ? new LeaseObservation(created, version, sinceNanos, waitNanos, longest, promisedByNanos)
        : this;
  }

  /** Returns how long a lease has been waited for, or null if this is of another version. */
  public @Nullable LeaseAge age(Stored stored, long nowNanos) {
    if (stored.created() != created
        || stored.version() != version
        || !(stored.document() instanceof LeaseDocument lease)) {
      return null;
    }
    long left = sinceNanos + longestWaitNanos - nowNanos;
    return new LeaseAge(
        lease.incarnation(), stored.modified(), lease.longestWait().minusNanos(left));
  }

  private static boolean hasEnded(String witness, @Nullable Stored stored, Stored listing) {
    if (stored == null || !(stored.document() instanceof LeaseDocument lease)) {
      return false;
    }
    if (lease.incarnation().equals(witness)) {
      return lease.state().isOver();
    }
    // A reading that is older than the list may show the witness's predecessor.
    return stored.modified() > listing.modified()
        && (lease.state().isOver() || !lease.isOfNobody());
  }

  /**
   * Returns when the next step is due if the lease does not change: to revoke it, or to replace a
   * missing one.
   */
  public long dueAtNanos() {
    if (isAbsent()) {
      return sinceNanos + VACANT_NANOS;
    }
    long promised =
        promisedByNanos == null ? longestWaitNanos : Math.max(0, promisedByNanos - sinceNanos);
    return sinceNanos + Math.min(longestWaitNanos, promised + waitNanos);
  }

  /** Returns when to look again. The end of a witness may shorten a long wait at any time. */
  public long lookAtNanos(long nowNanos) {
    return nowNanos + Math.min(dueAtNanos() - nowNanos, Math.max(waitNanos, VACANT_NANOS));
  }

  /** Returns the observation of the right to start something, which no promise extends. */
  public LeaseObservation ofRenewals() {
    return new LeaseObservation(
        created,
        version,
        sinceNanos,
        waitNanos,
        /* longestWaitNanos= */ waitNanos,
        /* promisedByNanos= */ null);
  }

  /** Returns whether the renewals have ended, and nothing is known of the promises. */
  public boolean waitsForLimit(long nowNanos) {
    return promisedByNanos == null && ofRenewals().hasLapsed(nowNanos) && !hasLapsed(nowNanos);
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
    // The holder gets one lease to renew. The limit of its promises has not moved.
    long longest = Math.max(waitNanos, longestWaitNanos - (nowNanos - sinceNanos));
    return new LeaseObservation(created, version, nowNanos, waitNanos, longest, promisedByNanos);
  }
}
