package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Revokes the leases of nodes that have stopped renewing them. For example, when the lease of node3
 * has stayed unchanged for its length plus a margin for clock drift, the DC revokes the lease. The
 * write fails if node3 has renewed the lease meanwhile.
 *
 * <p>If the cluster does not accept an expired lease as proof of death, the node stays unclean:
 * lost, but not fenced.
 *
 * <p>See rule R6 in {@code docs/design/lease.md} and rule P7 in {@code docs/design/peers.md}.
 */
public final class Revocations {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final LeaseObservations observations;
  private final MembershipAnnouncer announcer;
  private final FencingReasons reasons;

  public Revocations(
      NodeIdentity self,
      ClusterDocuments documents,
      LeaseObservations observations,
      MembershipAnnouncer announcer,
      FencingReasons reasons) {
    this.self = self;
    this.documents = documents;
    this.observations = observations;
    this.announcer = announcer;
    this.reasons = reasons;
  }

  /**
   * Returns the writes that revoke expired leases. In {@code nodes}, marks each node with an
   * expired lease as fenced, or as lost but not yet fenced.
   *
   * <p>If a node's lease has long been missing from the store, the writes also create a placeholder
   * lease. Nobody renews the placeholder, so it expires and is revoked in the normal way.
   */
  public FencingCoordinator.Outcome revoke(SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    List<Transaction.Step> steps = new ArrayList<>();
    List<ClusterEvent> events = new ArrayList<>();
    nodes.replaceAll((node, entry) -> {
      LeaseObservation seen = observations.get(node);
      boolean observed = !entry.reading().ended() && !node.equals(self.node());
      if (observed && seen != null && seen.isVacant(now.nanos())) {
        steps.add(new Transaction.Create(DocumentKey.lease(node), seen.substitute()));
      }
      if (!entry.lapsed()) {
        return entry;
      }
      LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      if (lease != null
          && !lease.witnesses().isEmpty()
          && (!documents.expiryProvesDeath(lease)
              || reasons.wasPutOff(node, lease, entry.reading(), now))) {
        // Store that this expired lease may no longer be extended. Until then, other nodes may
        // extend it for a holder that cannot reach the store, and a fencing device could power
        // off a node that is running its services rightfully.
        DocumentKey key = DocumentKey.lease(node);
        steps.add(Transaction.write(key, documents.get(key), lease.lapsed()));
        if (documents.expiryProvesDeath(lease)) {
          // Do not revoke the lease yet. The lease has just been rewritten, which restarts its
          // expiry timer. A fencing device can use that time to power the node off first.
          return entry.unclean();
        }
      }
      if (!documents.expiryProvesDeath(lease)) {
        announcer.lapsed(node, entry);
        return entry.unclean();
      }
      steps.addAll(LostNodeRevocation.steps(self, documents, reasons, node, now));
      String incarnation = entry.incarnation() == null ? "unknown" : entry.incarnation();
      events.add(new ClusterEvent.NodeFenced(node, incarnation, ClusterEvent.NodeFenced.BY_LEASE));
      return entry.revoked(documents, node);
    });
    return new FencingCoordinator.Outcome(steps, List.of(), events, new TreeMap<>());
  }
}
