package io.pacekeeper.core.status;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.node.SparedResources;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Names the stops that a release waits for, and those of which the cluster cannot know. */
final class StopWarnings {
  private static final String WAITS =
      "a release removes or changes the kind of %s, and waits for the stop on %s";

  private StopWarnings() {}

  static void addTo(
      Warnings warnings,
      DocumentSet documents,
      ConfigDocument config,
      Collection<NodeState> nodes) {
    Set<String> withheld = new HashSet<>();
    config.applications().values().forEach(one -> withheld.addAll(one.withheld()));
    for (NodeState node : nodes) {
      String name = node.name();
      Set<String> awaited =
          withheld.isEmpty() ? Set.of() : Sets.intersection(activeOn(node), withheld);
      if (!awaited.isEmpty()) {
        warnings.add(
            Kind.ROLLOUT,
            name,
            WAITS.formatted(String.join(", ", awaited), name),
            "if that does not come, see pk resource explain");
      }
      Set<String> spared = SparedResources.on(documents, name, config);
      Set<String> unknown = Sets.intersection(spared, withheld);
      if (!unknown.isEmpty()) {
        warnings.add(
            Kind.FENCING,
            name,
            doubt(name, unknown).after(WAITS.formatted(String.join(", ", unknown), name) + ": "));
      } else if (!spared.isEmpty() && documents.isGone(name)) {
        warnings.add(Kind.FENCING, name, doubt(name, spared));
      }
    }
  }

  private static Problem doubt(String node, Set<String> spared) {
    return Problem.of(
            "no-quorum-policy lets a lost JVM of %s go on with %s"
                .formatted(node, String.join(", ", spared)),
            ", so ",
            "make sure that this JVM is gone, and run pk fence confirm " + node)
        .holdingBack(spared);
  }

  private static Set<String> activeOn(NodeState node) {
    Set<String> active = new TreeSet<>();
    Maps.filterValues(node.resources(), state -> state.phase().isPossiblyActive())
        .keySet()
        .forEach(name -> active.add(InstanceName.resource(name)));
    return active;
  }
}
