package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import java.util.Collection;
import java.util.List;

/** Names the nodes that an open cluster keeps, because a clone has a number for each node. */
final class NumberWarnings {
  private NumberWarnings() {}

  static void addTo(
      Warnings warnings,
      ConfigDocument config,
      EffectiveResources effective,
      Collection<NodeState> nodes) {
    List<String> clones = config.nodes() == null ? effective.numberedByNodes() : List.of();
    for (NodeState node : nodes) {
      if (!clones.isEmpty() && node.membership() == Membership.OFFLINE) {
        warnings.add(
            Warning.Kind.MEMBERSHIP,
            node.name(),
            "%s is down, and still counts for the numbered instances of %s, which has no max"
                .formatted(node.name(), clones.get(0)),
            "start it or, if it is gone for good, run pk cluster node delete %s to drop the highest number"
                .formatted(node.name()));
      }
    }
  }
}
