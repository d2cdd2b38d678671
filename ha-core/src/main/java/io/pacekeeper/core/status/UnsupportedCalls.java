package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.NodeState;
import java.util.Collection;

/**
 * Warns of agents that have called a tool of Pacemaker in a way that does not work here. Many
 * ignore the error and report success, such as a replica that then follows nobody.
 */
public final class UnsupportedCalls {
  /** Prefix of a node attribute. The instance's name follows; the value is the unsupported call. */
  public static final String ATTRIBUTE = "#unsupported-";

  /** The attribute of a node whose agents cannot run the tools. It has their folder. */
  public static final String NO_TOOLS = "#no-tools";

  private UnsupportedCalls() {}

  static void addTo(Warnings warnings, Collection<NodeState> nodes) {
    for (NodeState node : nodes) {
      String folder = node.attributes().get(NO_TOOLS);
      if (folder != null) {
        warnings.add(
            Warning.Kind.RESOURCE,
            node.name(),
            "the agents on %s cannot run the cluster tools in %s, which databases need"
                .formatted(node.name(), folder),
            "mount that folder without noexec, or choose another agent folder; the node's log has the error");
      }
      node.attributes()
          .forEach((name, call) -> {
            String instance = name.startsWith(ATTRIBUTE) ? name.substring(ATTRIBUTE.length()) : "";
            if (node.resources().containsKey(instance)) {
              warnings.add(
                  Warning.Kind.RESOURCE,
                  node.name(),
                  "%s may not work on %s, because its agent has called %s, which is not supported"
                      .formatted(instance, node.name(), call),
                  "change its parameters or its agent, and restart it");
            }
          });
    }
  }
}
