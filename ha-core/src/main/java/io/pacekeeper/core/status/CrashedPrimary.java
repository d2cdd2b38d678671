package io.pacekeeper.core.status;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import org.jspecify.annotations.Nullable;

/** Names the command for a primary of PAF that has crashed, which its agent never repairs. */
final class CrashedPrimary {
  private CrashedPrimary() {}

  /** Returns the remedy for the first node on which this primary has crashed, or null. */
  static @Nullable String remedy(Cib cib, String id) {
    for (NodeState node : cib.nodes().values()) {
      Failure probe =
          node.membership() == NodeState.Membership.ONLINE && node.resource(id).isUnprobed()
              ? FailedProbes.find(node.resources(), id)
              : null;
      String remedy = probe == null ? null : remedy(cib, id, node, probe);
      if (remedy != null) {
        return remedy;
      }
    }
    return null;
  }

  /** Returns the remedy, or null if the probe has failed for another reason. */
  static @Nullable String remedy(Cib cib, String id, NodeState node, Failure probe) {
    ResourceDefinition definition = cib.resources().get(id);
    AgentDefinition agent = definition == null ? null : definition.agent();
    if (agent == null
        || !agent.name().endsWith("pgsqlms")
        || !probe.reason().contains("running primary instance")) {
      return null;
    }
    boolean succeeded =
        cib.nodes().values().stream()
            .anyMatch(other ->
                other.membership() == NodeState.Membership.ONLINE
                    && !other.name().equals(node.name())
                    && other.resource(id).isPossiblyPromoted());
    return succeeded
        ? "run pk-paf rewind %s on %s".formatted(id, node.name())
        : "if no other host has been the primary since, run pk-paf start %s on %s"
            .formatted(id, node.name());
  }
}
