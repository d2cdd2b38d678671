package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Notices that a witness of the lease that this JVM waits for still renews its own. */
final class WitnessRenewals {
  private final ClusterDocuments documents;

  /** The transaction that wrote each lease last, by incarnation. */
  private final Map<String, Long> written = new HashMap<>();

  private @Nullable Long renewedNanos;

  WitnessRenewals(ClusterDocuments documents) {
    this.documents = documents;
  }

  /** Looks at the witnesses of a lease, and returns whether a renewal was seen that recently. */
  boolean anyRenewedWithin(long nanos, @Nullable LeaseDocument awaited, Moment now) {
    Map<String, String> listed = awaited == null ? Map.of() : awaited.witnesses().listed();
    written.keySet().retainAll(listed.values());
    listed.forEach((node, incarnation) -> look(node, incarnation, now));
    return renewedNanos != null && now.nanos() - renewedNanos < nanos;
  }

  private void look(String node, String incarnation, Moment now) {
    Stored stored = documents.get(DocumentKey.lease(node));
    if (stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.HELD
        && lease.incarnation().equals(incarnation)) {
      Long before = written.put(incarnation, stored.modified());
      if (before != null && before < stored.modified()) {
        renewedNanos = now.nanos();
      }
    }
  }
}
