package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceState;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the resources that are missing only because all nodes that declare them were shut down
 * cleanly. For example, a canary adds a new service, and is then shut down to undo the rollout.
 *
 * <p>A missing resource normally makes the cluster's health {@code failed}. These resources make it
 * only {@code degraded}, because the shutdown was intended. But if a service of the remaining nodes
 * needs the missing resource, the health is {@code failed} as usual.
 */
record DepartedNodes(DocumentSet documents, Cib cib) {
  /** Returns whether a node is alive and is not leaving. */
  static boolean stays(NodeState node) {
    return (node.membership() == Membership.ONLINE || node.membership() == Membership.PENDING)
        && !node.leaving();
  }

  /**
   * Returns the nodes that declare a resource, if they have all left cleanly or are doing so, while
   * others stay. Otherwise the list is empty.
   */
  List<String> thatTook(String id, ConfigDocument config) {
    if (config.administered().resources().containsKey(id)) {
      return List.of();
    }
    List<String> departed = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      if (mayDeclare(node, id)) {
        if (!departsCleanly(node, id)) {
          return List.of();
        }
        departed.add(node.name());
      }
    }
    return !departed.isEmpty() && cib.nodes().values().stream().anyMatch(DepartedNodes::stays)
        ? departed
        : List.of();
  }

  private boolean mayDeclare(NodeState node, String id) {
    DeclaredDocument declared =
        documents.get(DocumentKey.declared(node.name()), DeclaredDocument.class);
    return node.agents().contains(id)
        || (declared == null
            ? !stays(node) && documents.has(DocumentKey.report(node.name()))
            : declared.declarations().resources().containsKey(id));
  }

  private boolean departsCleanly(NodeState node, String id) {
    return node.membership() == Membership.OFFLINE
        ? documents.isReleased(node.name())
        : node.membership() == Membership.ONLINE
            && node.leaving()
            && node.instances(id).noneMatch(state -> state.phase() == ResourceState.Phase.BLOCKED);
  }
}
