package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseAge;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the wait for the lease of a lost DC, or of this node's previous JVM, to expire. The DC
 * handles all other leases.
 *
 * <p>A lease may list witnesses: peers that can extend it while the store is down. Because of such
 * extensions, the wait normally lasts as long as the longest store outage that the cluster
 * tolerates. But an extension needs every witness, and a witness whose own lease is revoked grants
 * none. So this class revokes the expired lease of a witness. For example, the DC node1 and its
 * witness node2 both crash. Then node3 revokes the lease of node2, and from then on waits only one
 * lease length for node1.
 *
 * <p>The wait is not shortened in these cases:
 *
 * <ul>
 *   <li>The lease is unreadable.
 *   <li>The DC and all its witnesses are cut off from the store, while other nodes reach it.
 *   <li>The leases of the DC and all its witnesses come from a restored backup.
 * </ul>
 *
 * <p>See {@code docs/design/peers.md#shortening-the-wait-for-lost-witnesses}.
 */
public final class LostWitnesses {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LeaseObservations observations;
  private final FencingReasons reasons;
  private boolean commitInFlight;
  private boolean waitedForDc;
  private @Nullable Long failedNanos;

  public LostWitnesses(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      LeaseObservations observations,
      FencingReasons reasons) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.observations = observations;
    this.reasons = reasons;
  }

  /**
   * Tries to shorten the wait for a lease to expire: the lease of the lost DC, or of this node's
   * previous JVM. The wait is long while other nodes could be extending that lease. So if such a
   * node's own lease has expired, this method revokes it. Otherwise the method now and then stores
   * the time waited so far, for use after a restart.
   *
   * <p>This method needs no timer, because it is called after each lease renewal and each read of
   * the store.
   *
   * @param formerOwnLease the lease of this node's previous JVM, which must expire before this JVM
   *     can join; null if there is none
   */
  public void advance(@Nullable LeaseObservation formerOwnLease, Moment now) {
    long pause = self.options.lease().renewEvery().toNanos();
    if (!reads.hasRead() || (failedNanos != null && now.nanos() - failedNanos < pause)) {
      return;
    }
    if (formerOwnLease != null) {
      shorten(self.node(), formerOwnLease, now);
    }
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || term.node().equals(self.node()) || witnessesOf(term.node()).isEmpty()) {
      return;
    }
    boolean readsDc =
        formerOwnLease == null
            ? lifecycle.mayAct(now) && reads.observes()
            : witnessesOf(self.node()).containsKey(term.node());
    if (readsDc) {
      LeaseObservation dc = observations.observe(term.node(), now);
      shorten(term.node(), dc, now);
      boolean waits = dc.waitsForLimit(now.nanos());
      if (waitedForDc && !waits && reads.observes()) {
        // This node may soon take over from the lost DC, and must then wait for the leases
        // of any other lost nodes to expire. Start timing all leases now, so that those waits
        // overlap with the rest of the wait for the DC's lease.
        documents
            .all(DocumentKey.Kind.LEASE)
            .forEach(one -> observations.observe(one.key().node(), now));
      }
      waitedForDc = waits;
    }
  }

  private Map<String, String> witnessesOf(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null ? Map.of() : lease.witnesses().listed();
  }

  private void shorten(String node, LeaseObservation seen, Moment now) {
    if (commitInFlight || !seen.waitsForLimit(now.nanos())) {
      return;
    }
    for (Map.Entry<String, String> witness : witnessesOf(node).entrySet()) {
      if (mayRevoke(witness.getKey(), witness.getValue(), now)) {
        // This witness (a node that may extend the lost node's lease) has let its own lease expire.
        // Revoke the witness's lease. Once that write is committed, the witness can grant no more
        // extensions, so the wait for the lost node can end sooner.
        commit(
            node, LostNodeRevocation.steps(self, documents, reasons, witness.getKey(), now), now);
        return;
      }
    }
    storeLeaseAge(node, seen, now);
  }

  /**
   * Stores how long this JVM has waited for a lost node's lease to expire, so that a restarted JVM
   * continues the wait instead of starting over. Writes about twice per lease length.
   */
  private void storeLeaseAge(String node, LeaseObservation seen, Moment now) {
    Stored lease = documents.get(DocumentKey.lease(node));
    DocumentKey key = DocumentKey.fencing(node);
    Stored stored = documents.get(key);
    FencingDocument fencing =
        stored == null ? FencingDocument.EMPTY : stored.as(FencingDocument.class);
    if (lease == null || fencing == null) {
      return;
    }
    LeaseAge age = seen.age(lease, now.nanos());
    if (age != null
        && age.atLeast().minus(LeaseAge.of(lease, fencing)).toNanos() >= seen.waitNanos() / 2) {
      commit(node, List.of(Transaction.write(key, stored, fencing.withLeaseAge(age))), now);
    }
  }

  private boolean mayRevoke(String witness, String incarnation, Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(witness), LeaseDocument.class);
    return lease != null
        && lease.incarnation().equals(incarnation)
        && !lease.state().isOver()
        && !witness.equals(self.node())
        && documents.expiryProvesDeath(lease)
        && observations.observe(witness, now).hasLapsed(now.nanos());
  }

  /**
   * Commits {@code changes}, unless the lease of the lost {@code node} has changed or a new DC has
   * been elected. The changes may revoke a lease. After an election, that is left to the new DC,
   * which may have to power the lease's holder off first.
   */
  private void commit(String node, List<Transaction.Step> changes, Moment now) {
    Stored term = documents.get(DocumentKey.TERM);
    Stored awaited = documents.get(DocumentKey.lease(node));
    if (term == null || awaited == null) {
      return;
    }
    List<Transaction.Step> steps = new ArrayList<>(changes);
    steps.add(new Transaction.Check(term.key(), term.version()));
    steps.add(new Transaction.Check(awaited.key(), awaited.version()));
    commitInFlight = true;
    out.commit(
        steps,
        answer -> {
          commitInFlight = false;
          failedNanos = answer.isCommitted() ? null : now.nanos();
        });
  }
}
