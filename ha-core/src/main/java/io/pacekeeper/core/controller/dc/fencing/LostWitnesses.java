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
 * Shortens the wait for a lost node's lease to expire, when no DC (the elected node that decides
 * for the cluster) is left to do so. A node's witnesses are other nodes that can extend its lease
 * while the store is down, so the wait normally lasts for the longest tolerated outage. But a
 * witness whose own lease is revoked extends nothing. For example, if the DC node1 and its witness
 * node2 both crash, node3 revokes the expired lease of node2, and then waits only one more lease
 * length for node1. The awaited lease is that of the former DC, or that of this node's previous
 * JVM.
 *
 * <p>{@code Controller} calls {@link #advance} after each input. This class revokes {@code
 * leases/<node>} of a witness whose lease has expired, or stores the time waited in {@code
 * fencing/<node>}. Only a committed revocation counts as the end of a witness.
 *
 * <p>See {@code docs/decisions/0062-proofs.md}.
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
   * Revokes the expired lease of a node that could extend a lost node's lease, or else stores how
   * long the lost node has been waited for, if either write is due. No timer is needed, because a
   * waiting node renews its lease or reads the store often enough.
   *
   * @param formerOwnLease the lease that this node held before, which must expire before this JVM
   *     can join, or null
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
        // The long wait for the lost DC's lease is over, or was cut short because nobody can extend
        // that lease. The same may hold for other lost nodes, so start timing all leases now, in
        // parallel.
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
        // Wait for the commit of this revocation. Until then, the revoked node could still renew
        // its own lease, and then extend the awaited lease again.
        commit(node, reasons.revocation(witness.getKey(), now), now);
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
   * Commits the changes only if no new DC has been elected and the lost node's lease is unchanged.
   * A new DC revokes leases itself, and may want to call a fencing device first.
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
