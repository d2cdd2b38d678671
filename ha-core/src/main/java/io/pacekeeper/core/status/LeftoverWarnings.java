package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Names the hosts that may still run resources although their JVM is gone. */
final class LeftoverWarnings {
  private LeftoverWarnings() {}

  static List<String> of(DocumentSet documents, Collection<NodeState> nodes) {
    List<String> warnings = new ArrayList<>();
    for (NodeState node : nodes) {
      LeaseDocument lease = documents.get(DocumentKey.lease(node.name()), LeaseDocument.class);
      if (node.membership() == Membership.UNCLEAN && lease != null && lease.state().isOver()) {
        String remedy =
            lease.host() == LeaseDocument.Host.STOPPING
                ? "its companion is stopping that"
                : "unless a device fences it, start its node again, or switch it off and run pk fence confirm "
                    + node.name();
        warnings.add(
            "the host of %s may still run %s: %s"
                .formatted(node.name(), String.join(", ", node.resources().keySet()), remedy));
      }
    }
    return warnings;
  }
}
