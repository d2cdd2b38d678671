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
 * Revokes an expired lease, so that the node's Java services can start elsewhere. The node's host
 * may still have to be fenced. If so, the same transaction stores a fencing request, or keeps the
 * existing one.
 *
 * <p>The request has the scope {@code PROCESS}, so it asks only for the death of the JVM. That
 * scope lets the node rejoin, and makes a DC of an older version withdraw the request.
 *
 * <p>If all of the node's resources end with its lease, the cluster never creates the request
 * later. Otherwise adding a device could power off a node that was lost weeks ago. As a result,
 * such a node is not fenced if its lease was revoked before it had a device, before a restore, or
 * by an older version of Pacekeeper.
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
