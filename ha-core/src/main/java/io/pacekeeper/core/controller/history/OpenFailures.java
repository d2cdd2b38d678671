package io.pacekeeper.core.controller.history;

import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The failures after which an instance has not run on the same node again. A report cannot tell
 * that alone, because it keeps the last failure through later starts and stops.
 */
final class OpenFailures {
  private final Map<String, Map<String, Open>> byNode = new HashMap<>();

  /**
   * One such failure.
   *
   * @param token the token of the start that has failed, or whose activation has
   */
  record Open(Fact.Failed fact, long token) {}

  /** Takes in a failure that the node has not reported before. */
  void add(String name, String node, Failure failure, long token) {
    byNode
        .computeIfAbsent(node, any -> new TreeMap<>())
        .put(name, new Open(new Fact.Failed(name, node, failure.operation()), token));
  }

  /** Drops the failures that a node has forgotten, or from which its instances have recovered. */
  void update(String node, ReportDocument report) {
    Map<String, Open> open = byNode.get(node);
    if (open != null) {
      open.keySet().removeIf(name -> isOver(report.resources().get(name)));
    }
  }

  private static boolean isOver(@Nullable ResourceState state) {
    return state == null || state.failure() == null || state.phase() == ResourceState.Phase.STARTED;
  }

  /** Forgets the nodes that are not among these. */
  void retain(Set<String> nodes) {
    byNode.keySet().retainAll(nodes);
  }

  List<Open> all() {
    List<Open> all = new ArrayList<>();
    for (Map<String, Open> open : byNode.values()) {
      all.addAll(open.values());
    }
    return all;
  }
}
