package io.pacekeeper.core.lease;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When this node's last renewals were answered. The store numbers all transactions in one order, so
 * these tell how old another node's lease is at least, without having watched it.
 */
public final class RenewalTimes {
  /** Enough for leases that are eight times as long as this node's. */
  private static final int KEPT = 72;

  private final NavigableMap<Long, Long> nanosByTransaction = new TreeMap<>();

  /** Notes that the answer to a renewal is handled now. */
  public void add(long transaction, long nowNanos) {
    nanosByTransaction.put(transaction, nowNanos);
    if (nanosByTransaction.size() > KEPT) {
      nanosByTransaction.pollFirstEntry();
    }
  }

  /** Returns the earliest moment at which a transaction is known to have been committed. */
  public long committedBy(long transaction, long nowNanos) {
    Map.Entry<Long, Long> later = nanosByTransaction.ceilingEntry(transaction);
    return later == null ? nowNanos : later.getValue();
  }

  public void clear() {
    nanosByTransaction.clear();
  }
}
