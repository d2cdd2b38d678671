package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.lease.HeldLease;
import org.jspecify.annotations.Nullable;

/**
 * Tells which reports may be from before an outage of the store. Nodes stop their resources during
 * a long outage, and can report that only afterwards. This node takes a missed renewal of its own
 * lease for an outage.
 */
public final class StaleReports {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final NodeLifecycle lifecycle;
  private boolean away;
  private @Nullable Long awayAtNanos;

  /** The number of the first orders after the outage; null until the DC has decided. */
  private @Nullable OrderNumber first;

  public StaleReports(NodeIdentity self, ClusterDocuments documents, NodeLifecycle lifecycle) {
    this.self = self;
    this.documents = documents;
    this.lifecycle = lifecycle;
  }

  /** Takes in the state of this node's lease. */
  public void advance(Moment now) {
    HeldLease lease = lifecycle.lease();
    boolean missed =
        lease != null && lease.hasMissedARenewal(self.options.lease().renewEvery(), now.nanos());
    if (missed != away) {
      away = missed;
      awayAtNanos = now.nanos();
      first = null;
    }
  }

  /**
   * Returns the orders that a report must have consumed to be from after the last outage; {@link
   * OrderNumber#NONE} if each node has had time to report or to lose its lease since then.
   *
   * @param next the number that new orders get
   */
  public OrderNumber freshFrom(OrderNumber next, Moment now) {
    long longest = documents.effective().options().maxLease().toNanos();
    if (awayAtNanos == null || now.nanos() - awayAtNanos > 2 * longest) {
      return OrderNumber.NONE;
    }
    if (first == null) {
      first = next;
    }
    return first;
  }
}
