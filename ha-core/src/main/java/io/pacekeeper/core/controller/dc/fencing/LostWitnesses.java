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
 * Shortens the wait for a lost node's lease to expire. Normally the DC (the elected node that
 * decides for the cluster) does that. This class does it for two leases: that of a lost DC, and
 * that of this node's previous JVM.
 *
 * <p>A node's witnesses are other nodes that can extend its lease while the store is down. A lost
 * node might still be running on such extensions. So the wait normally lasts as long as the longest
 * store outage that the cluster tolerates. But a witness can extend nothing once its own lease is
 * revoked. For example, the DC node1 and its witness node2 both crash. Then node3 revokes the
 * expired lease of node2, and waits only one more lease length for node1.
 *
 * <p>{@code Controller} calls {@link #advance} after each input. This class writes a witness's
 * revocation to {@code leases/<node>}, and the time already waited to {@code fencing/<node>}. A
 * revocation counts only once it is committed.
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
   * Continues the wait for the lease of a lost DC, or of this node's previous JVM. If a node that
   * could extend that lease has let its own lease expire, revokes that node's lease. Otherwise
   * stores from time to time how long the wait has lasted.
   *
   * <p>This method needs no timer. It is called after each lease renewal and each read of the
   * store, and those are frequent enough.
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
        // This node has just stopped waiting for possible extensions of the lost DC's lease. Other
        // nodes may have been lost with the DC. Start the expiry timers of all leases now, so that
        // the waits for those nodes run in parallel.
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
        // A witness is a node that can extend the lost node's lease as long as it has a lease
        // itself. So revoke the witness's expired lease. Only after that is committed may this node
        // take over from the lost node sooner.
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
   * Commits {@code changes} on two conditions: the lease of the lost {@code node} is unchanged, and
   * no new DC has been elected. A new DC decides itself when to revoke a lease, because it may have
   * to power the lease's holder off first.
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
