package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.promise.OutageLimits;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Waits until every lease of a stopping cluster has ended. If a JVM died there may be no DC left to
 * revoke its lease. So this class observes the leases as a DC does, and revokes one that was not
 * renewed for its length and margin.
 */
final class LeaseExpiryWait {
  private final ClusterClient client;
  private final PrintWriter out;
  private final Semaphore changes = new Semaphore(0);
  private final Map<String, LeaseObservation> seen = new TreeMap<>();
  private final Set<String> unreported;

  /**
   * Creates the wait.
   *
   * @param stopping the nodes whose stop is reported even if their lease has already ended
   */
  LeaseExpiryWait(ClusterClient client, Set<String> stopping, PrintWriter out) {
    this.client = client;
    this.out = out;
    this.unreported = new LinkedHashSet<>(stopping);
    client.watch(changes::release);
  }

  /**
   * Waits until all leases have ended.
   *
   * @param otherwise what the message says of the cluster if the time runs out
   * @throws HaException if a lease does not end in time, or its expiry would not prove the node
   *     dead
   */
  void await(Duration limit, String otherwise) throws InterruptedException {
    long until = System.nanoTime() + limit.toNanos();
    while (true) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      // Take the time after the read: an earlier time could precede a renewal that the read shows.
      long now = System.nanoTime();
      long wake = until;
      boolean over = true;
      Duration maxLease =
          OutageLimits.maxLease(snapshot.config().options().maxLease(), snapshot.all(Kind.LEASE));
      for (Stored lease : snapshot.all(Kind.LEASE)) {
        String node = lease.key().node();
        if (isOver(lease)) {
          reportEnd(node, lease);
          continue;
        }
        over = false;
        unreported.add(node);
        LeaseObservation observed =
            LeaseObservation.of(
                    seen.get(node),
                    lease,
                    LeaseObservation.maxLeaseOf(node, maxLease, snapshot::stored),
                    now)
                .withEndedWitnesses(lease, snapshot::stored, now);
        seen.put(node, observed);
        if (observed.hasLapsed(now)) {
          revoke(snapshot.config(), node, lease);
          wake = now;
        } else {
          wake = observed.dueAtNanos() - wake < 0 ? observed.dueAtNanos() : wake;
        }
      }
      if (over) {
        return;
      }
      if (now - until >= 0) {
        throw new HaException(
            "not all nodes stopped within %s; %s; try again"
                .formatted(Durations.format(limit), otherwise));
      }
      if (wake - now > 0 && changes.tryAcquire(wake - now, TimeUnit.NANOSECONDS)) {
        changes.drainPermits();
      }
    }
  }

  private void reportEnd(String node, Stored lease) {
    LeaseDocument over = lease.as(LeaseDocument.class);
    if (unreported.remove(node)) {
      boolean released = over != null && over.state() == LeaseDocument.State.RELEASED;
      out.println(node + ": " + (released ? "stopped" : "its lease has ended"));
      out.flush();
    }
  }

  private void revoke(ConfigDocument config, String node, Stored lease) {
    LeaseDocument held = lease.as(LeaseDocument.class);
    if (held != null && !held.isOfNobody() && !config.options().fencing().isLeaseEnough()) {
      throw new HaException(
          "%s is unclean, and with fencing=companion the end of its lease does not prove that it is dead; if you are sure that it is, run pk fence confirm %s"
              .formatted(node, node));
    }
    LeaseDocument ended = held == null ? LeaseDocument.ofNobody(config.options().maxLease()) : held;
    WriteResult result =
        client.write(
            Transaction.of(
                    new Transaction.Set(
                        DocumentKey.lease(node),
                        lease.version(),
                        ended.with(LeaseDocument.State.REVOKED)))
                .restingOn(lease));
    if (result == WriteResult.WRITTEN) {
      out.println(node + ": its lease was not renewed, and has been revoked");
      unreported.remove(node);
    }
  }

  /** Returns whether the lease has ended, so that its holder can no longer run services. */
  static boolean isOver(Stored lease) {
    return lease.document() instanceof LeaseDocument read && read.state().isOver();
  }
}
