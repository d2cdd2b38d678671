package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.document.FencingHints;

/**
 * Tells since which transaction some node has always had a valid lease. A node knows that of its
 * own renewals, and takes over what another node knows whose renewals overlap its own. An outage
 * that ends all leases breaks the chain, as a power cut does.
 *
 * <p>A node with peers rides out an outage, so it never begins a new chain. The value is stored in
 * the lease as {@code heldSince}, so that it changes with the renewal that ends a gap. The member's
 * {@code upSince} cannot serve instead, because members hand its old value back, and {@code
 * startup-fencing} needs it as it is.
 *
 * <p>The companion of a JVM that ends cleanly while the store is down does not linger to report the
 * clean end, because that would hold up systemd and containers.
 *
 * <p>See {@code docs/design/fencing.md}.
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
