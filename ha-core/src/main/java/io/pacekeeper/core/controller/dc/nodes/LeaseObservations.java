package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.lease.RenewalTimes;
import io.pacekeeper.core.promise.GivenPromises;
import io.pacekeeper.core.promise.OutageLimits;
import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long the leases of other nodes have gone without a renewal.
 *
 * <p>If this node's own lease expires, the store may have been down, so that no node could renew.
 * This class then measures all leases from zero again. Otherwise the first node to reconnect would
 * revoke the leases of healthy nodes that are about to renew, which is safe but needless.
 */
public final class LeaseObservations {
  /**
   * A lease counts as silent when it has not been renewed for its length divided by this: two
   * renewals.
   */
  private static final int SILENCE = 4;

  private final ClusterDocuments documents;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final GivenPromises given;
  private final SortedMap<String, LeaseObservation> leases = new TreeMap<>();
  private final RenewalTimes renewals = new RenewalTimes();
  private final TimeToReturn timeToReturn = new TimeToReturn();

  /**
   * The size at which forgotten nodes are looked for next. Looking each time would be quadratic.
   */
  private int pruneAt;

  /** The transaction with which this JVM first held a lease. */
  private long firstWrite = Long.MAX_VALUE;

  public LeaseObservations(
      ClusterDocuments documents,
      NodeLifecycle lifecycle,
      NodeProfile profile,
      GivenPromises given) {
    this.documents = documents;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.given = given;
  }

  /** Takes in a committed write of this node's own lease. */
  public void renewed(Stored own, LeaseOptions terms, Moment now) {
    renewals.add(own.modified(), now.nanos());
    firstWrite = Math.min(firstWrite, own.modified());
    lifecycle.wasUpSince(own.modified());
    lifecycle.chain().renewed(own.modified());
    timeToReturn.renewed(own, terms, now.nanos());
  }

  /**
   * Returns whether a node has held its lease while this JVM, or a member that has lived beside
   * this JVM, was in the cluster. Otherwise the node never came up, as after a power cut. Sessions
   * alone cannot tell: an outage ends those of living nodes, and those of dead nodes outlast a
   * power cut.
   */
  public boolean wasHeardOf(String node) {
    documents.all(DocumentKey.Kind.MEMBER).forEach(member -> noteLife(member.key().node()));
    return lifecycle.upSince() > 0 && lastHeld(node) > lifecycle.upSince();
  }

  /**
   * Returns whether a node fell silent before or during an outage that no lease has outlasted. Its
   * JVM may have ended cleanly, with no store to tell.
   */
  public boolean isSilentSinceOutage(String node) {
    return wasHeardOf(node) && lastHeld(node) < lifecycle.chain().since();
  }

  /** Notes when a member joined, if the member has written something since this JVM joined. */
  public void noteLife(String node) {
    Stored stored = documents.get(DocumentKey.member(node));
    if (stored == null) {
      return;
    }
    Stored renewed = documents.get(DocumentKey.lease(node));
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    // The documents of one join are read one by one, and others write a lease that is not held.
    if (stored.document() instanceof MemberDocument member
        && renewed != null
        && renewed.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.HELD
        && lease.incarnation().equals(member.incarnation())
        && (report == null || report.incarnation().equals(member.incarnation()))
        && lastHeld(node) >= firstWrite) {
      lifecycle.wasUpSince(stored.created());
      lifecycle.wasUpSince(member.upSince());
      if (lease.hints().heldSince() != 0) {
        lifecycle.chain().heard(renewed.modified(), lease.hints().heldSince());
      } else {
        // An older release tells of no gap.
        lifecycle.chain().heard(renewed.modified(), stored.created());
        lifecycle.chain().heard(renewed.modified(), member.upSince());
      }
    }
  }

  /** Returns the transaction that last showed a node with its lease, or 0. */
  private long lastHeld(String node) {
    Stored stored = documents.get(DocumentKey.lease(node));
    if (stored == null || !(stored.document() instanceof LeaseDocument lease)) {
      return 0;
    }
    // After the store has gone back, other nodes create the lease anew in order to end it.
    boolean recreated = stored.version() == 0 && lease.state() != LeaseDocument.State.HELD;
    Stored report = documents.get(DocumentKey.report(node));
    long renewed = lease.renewed() != 0 ? lease.renewed() : stored.modified();
    return recreated ? 0 : Math.max(renewed, report == null ? 0 : report.modified());
  }

  /** Returns how much a node has left of its {@link TimeToReturn}. */
  public long nanosToReturn(String node, LeaseDocument lease, Moment now) {
    observe(node, now);
    return timeToReturn.leftNanos(node, lease, now.nanos());
  }

  /**
   * Returns how much a node has left of the {@link TimeToReturn} that begins when the call of a
   * vanished caller counts as over. That call may have rebooted the host.
   */
  public long nanosToReturnAfterCall(String node, LeaseDocument lease, Moment now) {
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    FencingDocument.Attempt last =
        fencing == null ? null : fencing.lastAttempt(lease.incarnation());
    return last == null || !last.isAbandoned()
        ? 0
        : timeToReturn.leftNanosAfter(last, node, lease, now.nanos());
  }

  private void noteWrites(String node, @Nullable Stored stored) {
    timeToReturn.wrote(node, documents.get(DocumentKey.report(node)));
    // These two states are written by those who miss the node.
    if (stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() != LeaseDocument.State.ENDING
        && lease.state() != LeaseDocument.State.REVOKED) {
      timeToReturn.wrote(node, stored);
    }
  }

  /** A store that was set up anew has other transaction numbers, and no session outlives that. */
  public void sessionChanged() {
    renewals.clear();
    timeToReturn.sessionChanged();
  }

  /** Takes in the lease of a node as it was read last. */
  public LeaseObservation observe(String node, Moment now) {
    Stored stored = documents.get(DocumentKey.lease(node));
    noteWrites(node, stored);
    long since =
        stored == null ? now.nanos() : renewals.committedBy(stored.modified(), now.nanos());
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    LeaseObservation seen =
        LeaseObservation.of(leases.get(node), stored, maxLease(node, stored), since)
            .withEndedWitnesses(stored, documents::get, now.nanos())
            .withNotedAge(stored, fencing, now.nanos());
    if (leases.put(node, seen) == null && leases.size() >= pruneAt) {
      leases.keySet().removeIf(other -> !other.equals(node) && isForgotten(other));
      timeToReturn.forgetAllBut(leases.keySet());
      pruneAt = 2 * leases.size();
    }
    return withOwnPromise(node, seen);
  }

  /** The result is never kept, because this node may promise again. */
  private LeaseObservation withOwnPromise(String node, LeaseObservation seen) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null && isWitnessOf(node)
        ? seen.promisedBy(
            Objects.requireNonNullElse(given.lastTo(lease.incarnation()), seen.sinceNanos()))
        : seen;
  }

  /** Returns whether the lease of a node lists this incarnation. */
  public boolean isWitnessOf(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null && lease.witnesses().listed().containsValue(lifecycle.incarnation());
  }

  private boolean isForgotten(String node) {
    return documents.isGone(node) && !documents.has(DocumentKey.report(node));
  }

  /** Returns the last observation, or null. */
  public @Nullable LeaseObservation get(String node) {
    LeaseObservation seen = leases.get(node);
    return seen == null ? null : withOwnPromise(node, seen);
  }

  /** Starts again if an outage that this node has ridden out was too long for a shorter lease. */
  public void afterOutage(long nanos, LeaseOptions own, Moment now) {
    long tooShort = Math.min(2 * nanos, own.length().toNanos());
    if (leases.values().stream().anyMatch(seen -> seen.waitNanos() < tooShort)) {
      restart(now);
    }
  }

  /** Starts all observations again. */
  public void restart(Moment now) {
    renewals.clear();
    leases.replaceAll((node, seen) -> seen.afresh(now.nanos()));
  }

  /** Forgets all observations. */
  public void clear() {
    leases.clear();
  }

  /** A readable lease says how long it lasts, so that a renewal costs no look at all others. */
  private Duration maxLease(String node, @Nullable Stored stored) {
    return stored != null && stored.document() instanceof LeaseDocument lease
        ? lease.length()
        : OutageLimits.maxLease(node, documents.config(), documents, profile.peer());
  }

  /** Returns after how many nanoseconds without a renewal a lease counts as silent. */
  public static long silence(LeaseDocument lease) {
    return lease.length().toNanos() / SILENCE;
  }
}
