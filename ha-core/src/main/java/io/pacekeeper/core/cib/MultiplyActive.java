package io.pacekeeper.core.cib;

import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds resources that may run only once, and that several nodes report as active. */
public final class MultiplyActive {
  private MultiplyActive() {}

  /**
   * Returns the managed resources with this response that are active twice, each with its nodes in
   * words.
   */
  public static SortedMap<String, String> with(MultipleActive response, Cib cib) {
    Set<String> candidates = new HashSet<>();
    for (ResourceDefinition definition : cib.resources().values()) {
      if (definition.handling().multipleActive() == response
          && !definition.isAnonymousClone()
          && cib.manages(definition)) {
        candidates.add(definition.id());
      }
    }
    SortedMap<String, SortedSet<String>> places = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      if (!candidates.isEmpty() && node.membership() == NodeState.Membership.ONLINE) {
        node.resources()
            .forEach((name, state) -> {
              if (candidates.contains(InstanceName.resource(name))
                  && state.phase().isPossiblyActive()
                  && state.phase() != ResourceState.Phase.UNKNOWN) {
                places.computeIfAbsent(name, any -> new TreeSet<>()).add(node.name());
              }
            });
      }
    }
    SortedMap<String, String> found = new TreeMap<>();
    places.forEach((name, nodes) -> {
      if (nodes.size() > 1) {
        found.putIfAbsent(InstanceName.resource(name), String.join(", ", nodes));
      }
    });
    return found;
  }
}
