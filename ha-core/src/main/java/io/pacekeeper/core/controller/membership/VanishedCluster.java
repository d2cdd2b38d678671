package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.lease.LeaseObservation;
import java.time.Duration;

/**
 * Notices that the cluster was deleted under this JVM. The store then looks new, but other nodes
 * may be active until their deleted leases end.
 */
final class VanishedCluster {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final NodeLifecycle lifecycle;

  /** The transaction that created the configuration, or 0 if there was none at the last look. */
  private long configCreated;

  private Duration maxLease = ClusterOptions.DEFAULTS.maxLease();
  private boolean leaseWasMissing;
  private long waitNanos;
  private long untilNanos = Long.MAX_VALUE;

  VanishedCluster(NodeIdentity self, ClusterDocuments documents, NodeLifecycle lifecycle) {
    this.self = self;
    this.documents = documents;
    this.lifecycle = lifecycle;
  }

  /** Called in each step. */
  void look(Moment now) {
    if (mayHaveLeases() && now.nanos() - untilNanos >= 0) {
      untilNanos = Long.MAX_VALUE;
    }
    if (lifecycle.phase() == NodeLifecycle.Phase.WAITING) {
      // An administrator may destroy a cluster whose nodes are stopped, and set it up again.
      configCreated = 0;
      return;
    }
    Stored stored = documents.get(DocumentKey.CONFIG);
    long created = stored == null ? 0 : stored.created();
    // The configuration may be deleted last. A lease that is over proves nothing, because the DC
    // deletes those of forgotten nodes.

    boolean leaseIsMissing =
        lifecycle.lease() != null
            && now.nanos() - lifecycle.untilNanos() < 0
            && !documents.has(self.leaseKey);
    if ((configCreated != 0 && created != configCreated) || (leaseIsMissing && !leaseWasMissing)) {
      waitNanos = LeaseObservation.of(null, null, maxLease, now.nanos()).waitNanos();
      untilNanos = now.nanos() + waitNanos;
    }
    configCreated = created;
    leaseWasMissing = leaseIsMissing;
    // Last, because the limit of a new cluster says nothing about the old leases.
    ConfigDocument config = documents.config();
    maxLease = config == null ? maxLease : config.options().maxLease();
  }

  /** Returns whether a deleted lease may still be valid. */
  boolean mayHaveLeases() {
    return untilNanos != Long.MAX_VALUE;
  }

  /**
   * Returns whether this node may join without a wait for missing leases. It may if the store has
   * recorded their loss, and the election waits as long, or an administrator has ended that wait.
   */
  boolean isCoveredByMark() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    return term != null
        && term.isOfNobody()
        && (term.hold().isZero() || term.hold().toNanos() >= waitNanos);
  }

  /** Returns when all deleted leases are over, or {@link Long#MAX_VALUE} if they are. */
  long untilNanos() {
    return untilNanos;
  }
}
