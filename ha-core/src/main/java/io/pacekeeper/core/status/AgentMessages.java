package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Problem;

/**
 * Sentences with which an agent reports work that is no action of the cluster, such as a repair.
 * Each is a permanent attribute of the node, whose name is a prefix and the agent's instance.
 */
public final class AgentMessages {
  /** Prefix of a sentence for the status and the history. A colon precedes its remedy. */
  public static final String WARNING = "#warning-";

  /** Prefix of a sentence for the history alone. */
  public static final String NOTICE = "#notice-";

  private AgentMessages() {}

  /** Adds the warnings of the instances that run, because no other could withdraw its own. */
  static void addTo(Warnings warnings, NodeState node) {
    node.attributes()
        .forEach((name, text) -> {
          if (name.startsWith(WARNING)
              && node.membership() == NodeState.Membership.ONLINE
              && node.resource(name.substring(WARNING.length())).phase().isPossiblyActive()) {
            warnings.add(Warning.Kind.RESOURCE, node.name(), Problem.stored(text));
          }
        });
  }
}
