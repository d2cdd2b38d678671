package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays the fencing of silent nodes after this node has joined or reconnected to the store,
 * because the same outage may have hit them. The delay is two lease lengths plus the safety margin
 * for clock drift. That gives a silent node one lease length to start a new JVM, and gives that JVM
 * the time to wait for the old JVM's lease to expire.
 *
 * <p>If this node is cut off again but keeps its session with the store, the delay only pauses.
 * Afterwards each silent node has its remaining time, but at least a quarter of a lease length.
 *
 * <p>The delay also applies to a node whose fencing device was being called when the calling node
 * vanished. That call may have rebooted the host, which then needs time to return.
 *
 * <p>See {@code docs/design/fencing.md#after-an-outage}.
 */
final class TimeToReturn {
  /**
   * A node has written nothing after a transaction.
   *
   * @param usedNanos how much of its time it had used when this node last came back
   */
  private record Absence(long transaction, long usedNanos) {}

  /** The call of a vanished caller, and when this node first read that the call is over. */
  private record Abandoned(Attempt call, long readNanos) {}

  private final Map<String, Abandoned> abandoned = new HashMap<>();

  /** Kept within a session, or a node that often misses a renewal would never call a device. */
  private final Map<String, Absence> absences = new HashMap<>();

  /** The nodes that have written since this node is back, and so need no more time. */
  private final Set<String> returned = new HashSet<>();

  /** From when this node has missed a renewal; null before the first write of its session. */
  private @Nullable Long awayFromNanos;

  private long backAtNanos;
  private long backWithTransaction;

  void sessionChanged() {
    awayFromNanos = null;
    absences.clear();
  }

  /** Takes in a committed write of this node's own lease. */
  void renewed(Stored own, LeaseOptions terms, long nowNanos) {
    if (isAway(nowNanos)) {
      long present = awayFromNanos == null ? 0 : awayFromNanos - backAtNanos;
      absences.replaceAll((node, old) -> new Absence(old.transaction(), old.usedNanos() + present));
      backAtNanos = nowNanos;
      backWithTransaction = own.modified();
      returned.clear();
    }
    awayFromNanos = nowNanos + 2 * terms.renewEvery().toNanos();
  }

  /** Takes in a document that the node has written itself. */
  void wrote(String node, @Nullable Stored stored) {
    if (stored == null) {
      return;
    }
    absences.computeIfPresent(
        node, (name, old) -> stored.modified() > old.transaction() ? null : old);
    if (stored.modified() > backWithTransaction) {
      returned.add(node);
    }
  }

  void forgetAllBut(Set<String> nodes) {
    returned.retainAll(nodes);
    absences.keySet().retainAll(nodes);
    abandoned.keySet().retainAll(nodes);
  }

  /** Returns how much time a node has left after the call of a vanished caller. */
  long leftNanosAfter(Attempt call, String node, LeaseDocument lease, long nowNanos) {
    Abandoned known = abandoned.get(node);
    if (known == null || !known.call().equals(call)) {
      known = new Abandoned(call, nowNanos);
      abandoned.put(node, known);
    }
    return Math.max(0, known.readNanos() + whole(lease) - nowNanos);
  }

  /** Returns a lease to come up, and the wait for the former lease. */
  private static long whole(LeaseDocument lease) {
    return lease.length().multipliedBy(2).plus(lease.margin()).toNanos();
  }

  /** Returns how much time a node has left after this node came back. */
  long leftNanos(String node, LeaseDocument lease, long nowNanos) {
    long whole = whole(lease);
    if (isAway(nowNanos)) {
      return whole;
    }
    if (returned.contains(node)) {
      return 0;
    }
    long used =
        absences.computeIfAbsent(node, name -> new Absence(backWithTransaction, 0)).usedNanos();
    long given = Math.max(whole - used, LeaseObservations.silence(lease));
    return Math.max(0, backAtNanos + given - nowNanos);
  }

  private boolean isAway(long nowNanos) {
    return awayFromNanos == null || nowNanos - awayFromNanos >= 0;
  }
}
