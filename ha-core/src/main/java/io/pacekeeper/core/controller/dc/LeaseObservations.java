package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.lease.RenewalTimes;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What this node has observed of the leases of other nodes. All observations start again after this
 * node's own lease has expired: after an outage, every lease looks old to the first node that is
 * back.
 */
public final class LeaseObservations {
  private final ClusterDocuments documents;
  private final SortedMap<String, LeaseObservation> leases = new TreeMap<>();
  private final RenewalTimes renewals = new RenewalTimes();

  /**
   * The size at which forgotten nodes are looked for next. Looking each time would be quadratic.
   */
  private int pruneAt;

  public LeaseObservations(ClusterDocuments documents) {
    this.documents = documents;
  }

  /** Takes in a committed write of this node's own lease. */
  void renewed(Stored own, Moment now) {
    renewals.add(own.modified(), now.nanos());
  }

  /** A store that was set up anew has other transaction numbers, and no session outlives that. */
  public void sessionChanged() {
    renewals.clear();
  }

  /** Takes in the lease of a node as it was read last. */
  public LeaseObservation observe(String node, Moment now) {
    Stored stored = documents.get(DocumentKey.lease(node));
    long since =
        stored == null ? now.nanos() : renewals.committedBy(stored.modified(), now.nanos());
    LeaseObservation seen = LeaseObservation.of(leases.get(node), stored, maxLease(), since);
    if (leases.put(node, seen) == null && leases.size() >= pruneAt) {
      leases.keySet().removeIf(other -> !other.equals(node) && isForgotten(other));
      pruneAt = 2 * leases.size();
    }
    return seen;
  }

  private boolean isForgotten(String node) {
    return documents.isGone(node) && !documents.has(DocumentKey.report(node));
  }

  /** Returns the last observation, or null. */
  @Nullable LeaseObservation get(String node) {
    return leases.get(node);
  }

  /** Starts again if an outage that this node has ridden out was too long for a shorter lease. */
  void afterOutage(long nanos, LeaseOptions own, Moment now) {
    long tooShort = Math.min(2 * nanos, own.length().toNanos());
    if (leases.values().stream().anyMatch(seen -> seen.waitNanos() < tooShort)) {
      restart(now);
    }
  }

  /** Starts all observations again. */
  public void restart(Moment now) {
    renewals.clear();
    leases.replaceAll((node, seen) -> seen.afresh(now.nanos()));
  }

  /** Forgets all observations. */
  public void clear() {
    leases.clear();
  }

  private Duration maxLease() {
    ConfigDocument config = documents.config();
    return config == null ? ClusterOptions.DEFAULTS.maxLease() : config.options().maxLease();
  }
}
