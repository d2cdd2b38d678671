package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.lease.LeaseObservation;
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

  /**
   * The size at which forgotten nodes are looked for next. Looking each time would be quadratic.
   */
  private int pruneAt;

  public LeaseObservations(ClusterDocuments documents) {
    this.documents = documents;
  }

  /** Takes in the lease of a node as it was read last. */
  public LeaseObservation observe(String node, Moment now) {
    LeaseObservation seen =
        LeaseObservation.of(
            leases.get(node), documents.get(DocumentKey.lease(node)), maxLease(), now.nanos());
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

  /** Starts all observations again. */
  public void restart(Moment now) {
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
