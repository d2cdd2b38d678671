package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.FencingHints;

/**
 * Tracks since which transaction the cluster has always had at least one node with a valid lease.
 * Fencing uses this to tell the loss of one node from an outage that hit all nodes.
 *
 * <p>A node knows the answer for its own renewals, and adopts the earlier value of another node
 * whose renewals overlap its own. An outage that ends all leases breaks the chain, as a power cut
 * does. A node with peers keeps running through an outage, so it never begins a new chain. Each
 * node publishes the value in its lease as {@code heldSince}, so the value changes with the first
 * renewal after a gap.
 *
 * <p>See {@code docs/design/fencing.md#after-an-outage}.
 */
public final class LeaseChain {
  private long ownSince = FencingHints.THIS_WRITE;
  private long since = FencingHints.THIS_WRITE;

  LeaseChain() {}

  /** This node is about to write its lease, and has no valid lease. */
  public void beginAnew() {
    ownSince = FencingHints.THIS_WRITE;
    since = FencingHints.THIS_WRITE;
  }

  /** This transaction has written this node's lease. */
  public void renewed(long transaction) {
    ownSince = Math.min(ownSince, transaction);
    since = Math.min(since, transaction);
  }

  /** Another node has said with this renewal since when it knows the chain; 0 tells nothing. */
  public void heard(long renewal, long heldSince) {
    if (renewal >= ownSince && heldSince > 0) {
      since = Math.min(since, heldSince);
    }
  }

  /** Returns the first transaction of the chain. */
  public long since() {
    return since;
  }
}
