package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.node.ImportedHost;
import java.util.Objects;

/** Names the hosts that may still run resources although their JVM is gone, or cannot tell. */
final class LeftoverWarnings {
  private LeftoverWarnings() {}

  static void addTo(Warnings warnings, DocumentSet documents, Cib cib) {
    for (NodeState node : cib.nodes().values()) {
      LeaseDocument lease = documents.get(DocumentKey.lease(node.name()), LeaseDocument.class);
      if (node.membership() == Membership.UNCLEAN && lease != null && lease.state().isOver()) {
        boolean spared = ExternalStates.isSpared(documents, node.name(), node.resources().keySet());
        boolean reported =
            documents.get(DocumentKey.report(node.name()), ReportDocument.class) != null;
        // Without the report, a new JVM cannot tell that it runs on the same machine.
        String advice =
            reported || ImportedHost.has(lease)
                ? "start its node%s, or switch it off"
                    .formatted(ImportedHost.has(lease) ? "" : " again")
                : "switch it off, because its report is missing or unreadable,";
        String remedy =
            lease.host() == LeaseDocument.Host.STOPPING
                ? "its companion is stopping that"
                : (spared ? "" : "unless a device fences it, ")
                    + advice
                    + " and run pk fence confirm "
                    + node.name();
        warnings.add(
            Warning.Kind.FENCING,
            node.name(),
            Problem.of(
                    "the host of %s may still run %s"
                        .formatted(node.name(), String.join(", ", node.resources().keySet())),
                    remedy)
                .holdingBack(cib.resources().keySet()));
      } else if (node.membership() == Membership.ONLINE) {
        addFailedProbes(cib, node, warnings);
      }
    }
  }

  private static void addFailedProbes(Cib cib, NodeState node, Warnings warnings) {
    node.resources()
        .forEach((id, state) -> {
          Failure probe = state.isUnprobed() ? FailedProbes.find(node.resources(), id) : null;
          if (probe != null) {
            warnings.add(
                Warning.Kind.BLOCKED,
                node.name(),
                "%s is blocked, because %s cannot tell whether it runs there: %s"
                    .formatted(id, node.name(), probe.reason()),
                Objects.requireNonNullElse(
                    CrashedPrimary.remedy(cib, id, node, probe),
                    FailedProbes.remedy(id, node.name())));
          }
        });
  }
}
