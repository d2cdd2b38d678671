package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Revokes a lease that has not been renewed for long enough, and records that as a fencing. */
public final class LeaseRevocation {
  private LeaseRevocation() {}

  /**
   * Returns the steps, which fail if the lease has changed since it was read.
   *
   * @param open the request to fence the node that outlasts its lease, or null
   */
  public static List<Transaction.Step> steps(
      NodeIdentity self,
      ClusterDocuments documents,
      String node,
      FencingDocument.@Nullable Request open,
      Moment now) {
    DocumentKey key = DocumentKey.lease(node);
    Stored stored = documents.get(key);
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    LeaseOptions own = self.options.lease();
    LeaseDocument ended =
        lease == null ? LeaseDocument.ofNobody(own.length().plus(own.margin())) : lease;
    long renewed = stored == null ? 0 : stored.modified();
    DocumentKey fencing = DocumentKey.fencing(node);
    Stored history = documents.get(fencing);
    FencingDocument next =
        FencingDocument.afterLeaseEnd(history, ended.incarnation(), self.node(), now.wall());
    return List.of(
        Transaction.write(key, stored, ended.revoked(renewed)),
        Transaction.write(fencing, history, open == null ? next : next.requesting(open)));
  }
}
