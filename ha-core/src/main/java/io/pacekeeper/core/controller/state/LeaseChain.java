package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.FencingHints;

/**
 * Tracks how far back the cluster has always had at least one node with a valid lease. This
 * unbroken period is the <em>chain</em>, and its start is a transaction number of the store.
 * Fencing uses the chain to tell the loss of one node from an outage that hit all nodes.
 *
 * <p>Each node publishes the start of the chain in its lease, as {@code heldSince}. A node begins
 * with its own first renewal, and adopts an earlier start from any node whose renewals overlap its
 * own. If all leases end, as in a power cut, the next renewal begins a new chain. A node with peers
 * keeps its lease through an outage of the store, so its chain continues.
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
