package io.pacekeeper.core.status;

import io.pacekeeper.api.ClusterStatus.Coverage;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import org.jspecify.annotations.Nullable;

/** Derives from a member's documents what happens if its JVM is paused or crashes. */
final class NodeCoverage {
  private NodeCoverage() {}

  /** Returns null if the member does not say, or does not know yet whether its companion works. */
  static @Nullable Coverage of(String node, MemberDocument member, DocumentSet documents) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    String unguarded = member.unguarded();
    String uncovered = member.uncovered();
    if (lease == null
        || unguarded == null
        || uncovered == null
        || unguarded.equals(NodeDetails.COMPANION_STARTING)) {
      return null;
    }
    Long crashMillis = null;
    if (unguarded.isEmpty()) {
      crashMillis = 0L;
    } else if (isLeaseEnough(node, documents)) {
      crashMillis = lease.length().plus(lease.margin()).toMillis();
    }
    return new Coverage(uncovered.isEmpty(), uncovered.isEmpty() ? null : uncovered, crashMillis);
  }

  private static boolean isLeaseEnough(String node, DocumentSet documents) {
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    // What an external agent has started outlives the JVM, and so the end of its lease.
    boolean hasAgents =
        report != null && report.probes().results().containsValue(ReportDocument.Probe.INSTALLED);
    return !hasAgents && (config == null || config.options().fencing().isLeaseEnough());
  }
}
