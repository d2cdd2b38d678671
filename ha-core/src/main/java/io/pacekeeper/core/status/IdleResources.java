package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The resources that are not active because no node has their code.
 *
 * @param removed those that no node declares any more, so that they are not wanted
 * @param withoutCode those with an external agent that are wanted
 */
record IdleResources(Set<String> removed, Set<String> withoutCode) {
  static IdleResources of(Cib cib, ConfigDocument config, DocumentSet documents) {
    Set<String> removed = new TreeSet<>();
    Set<String> withoutCode = new TreeSet<>();
    // Another node may have the code, and then its absence is a failure.
    boolean allOnline = cib.nodes().values().stream().allMatch(IdleResources::isOnline);
    if (cib.nodes().values().stream().allMatch(node -> isCodeKnown(node, documents))) {
      for (String id : inactive(cib)) {
        if (!hasCode(cib, id)) {
          if (!isDeclared(id, cib, config, documents)) {
            removed.add(id);
          } else if (allOnline && isExternal(id, cib)) {
            withoutCode.add(id);
          }
        }
      }
    }
    return new IdleResources(removed, withoutCode);
  }

  /** A node may declare an external agent that it cannot run, but a Java service is its code. */
  private static boolean isDeclared(
      String id, Cib cib, ConfigDocument config, DocumentSet documents) {
    if (config.administered().resources().containsKey(id)) {
      return true;
    }
    boolean external = isExternal(id, cib);
    return cib.nodes().keySet().stream()
        .map(node -> documents.get(DocumentKey.declared(node), DeclaredDocument.class))
        .anyMatch(one -> one == null ? external : one.declarations().resources().containsKey(id));
  }

  private static boolean isExternal(String id, Cib cib) {
    ResourceDefinition definition = cib.resources().get(id);
    return definition != null && definition.agent() != null;
  }

  /** Returns the resources that are enabled, and active nowhere. */
  private static Set<String> inactive(Cib cib) {
    Set<String> inactive = new HashSet<>();
    if (cib.options().stopAllResources()) {
      return inactive;
    }
    for (ResourceDefinition definition : cib.resources().values()) {
      if (definition.targetRole() != TargetRole.STOPPED) {
        inactive.add(definition.id());
      }
    }
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive()) {
              inactive.remove(InstanceName.resource(name));
            }
          });
    }
    return inactive;
  }

  private static boolean isCodeKnown(NodeState node, DocumentSet documents) {
    return isOnline(node)
        || documents.get(DocumentKey.declared(node.name()), DeclaredDocument.class) != null;
  }

  private static boolean isOnline(NodeState node) {
    return node.membership() == Membership.ONLINE;
  }

  private static boolean hasCode(Cib cib, String resource) {
    return cib.nodes().values().stream().anyMatch(node -> node.agents().contains(resource));
  }

  /** Returns a warning for the wanted resources, and one for each application with removed ones. */
  Collection<Problem> warnings(ConfigDocument config) {
    List<Problem> warnings = new ArrayList<>();
    if (!withoutCode.isEmpty()) {
      warnings.add(
          Problem.of(
                  "no node can run " + String.join(", ", withoutCode),
                  "install its agent and program on a host with pk host run, then run pk resource refresh")
              .holdingBack(withoutCode));
    }
    Set<String> left = new TreeSet<>(removed);
    for (Map.Entry<String, Application> application : config.applications().entrySet()) {
      Set<String> ids = new TreeSet<>(left);
      ids.retainAll(application.getValue().resources().keySet());
      left.removeAll(ids);
      if (!ids.isEmpty()) {
        warnings.add(
            Problem.of(
                "no node has code for " + String.join(", ", ids),
                "if it is not needed any more, run pk resource forget %s, or raise the version of application %s"
                    .formatted(String.join(" ", ids), application.getKey())));
      }
    }
    return warnings;
  }
}
