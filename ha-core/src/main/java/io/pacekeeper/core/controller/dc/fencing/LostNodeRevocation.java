package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.LeaseRevocation;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Revokes an expired lease, so that the node's Java services can start elsewhere. If a device
 * should still fence the node, the same transaction keeps or creates a fencing request.
 *
 * <p>For a node whose resources all end with its lease, this transaction is the last chance to
 * create the request. If the cluster created it later, adding a device could power off a node that
 * was lost weeks ago. So such a node is never fenced if its lease was revoked without a request: by
 * an older version of Pacekeeper, before the node had a device, or before a restore.
 *
 * <p>The request asks only for the death of the JVM (scope {@code PROCESS}), and not of the host.
 * With that scope, the node may still rejoin, and a DC of an older version withdraws the request.
 */
public final class LostNodeRevocation {
  private LostNodeRevocation() {}

  /** Returns the steps, which fail if the lease has changed since it was read. */
  public static List<Transaction.Step> steps(
      NodeIdentity self,
      ClusterDocuments documents,
      FencingReasons reasons,
      String node,
      Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    Request open = lease == null ? null : request(self, reasons, node, lease, now);
    return LeaseRevocation.steps(self, documents, node, open, now);
  }

  /** Returns the request that outlasts the lease, or null. */
  private static @Nullable Request request(
      NodeIdentity self, FencingReasons reasons, String node, LeaseDocument lease, Moment now) {
    if (lease.isOfNobody()
        || !reasons.setup().canFence(node)
        || !reasons.isFreedByLease(node)
        || reasons.fencingDocument(node).death(lease.incarnation(), Scope.PROCESS) != null) {
      return null;
    }
    Request open = reasons.request(node, lease);
    return open != null || !reasons.isFencedIfLost(node)
        ? open
        : new Request(
            lease.incarnation(),
            Scope.PROCESS,
            reasons.setup().options().action(),
            "it has lost its lease, and has not returned",
            self.node(),
            now.wall(),
            FencingRequests.NO_TERM);
  }
}
