package io.pacekeeper.core.controller.dc;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the resources to which a new failure or release, or the end of one, is a reason to move.
 */
final class MoveTriggers {

  private Set<Trigger> known = Set.of();

  /**
   * What has happened to an instance on a node.
   *
   * @param detail tells it from earlier triggers
   */
  private record Trigger(String name, String node, Object detail) {}

  /**
   * A start that has failed, however often. Another attempt changes nothing for other resources.
   */
  private enum FailedStart {
    BANS,
    AVOIDS
  }

  /** Returns the resources that are affected by what has happened since the last call. */
  Set<String> look(EffectiveResources effective, Map<String, NodeFacts> nodes) {
    Set<Trigger> present = new HashSet<>();
    nodes.forEach((node, facts) -> add(node, facts, present));
    List<String> open = new ArrayList<>();
    Sets.symmetricDifference(known, present)
        .forEach(trigger -> open.add(InstanceName.resource(trigger.name())));
    known = present;
    if (open.isEmpty()) {
      return Set.of();
    }
    Set<String> affected = ConstraintGraph.reach(open, effective.graph()::affectedBy);
    // Those that take capacity compete for it.
    Set<String> rivals =
        Maps.filterValues(effective.definitions(), one -> !one.needs().utilization().isEmpty())
            .keySet();
    if (effective.options().placement().countsCapacity()
        && affected.stream().anyMatch(rivals::contains)) {
      affected.addAll(ConstraintGraph.reach(rivals, effective.graph()::affectedBy));
    }
    return affected;
  }

  boolean hasAny() {
    return !known.isEmpty();
  }

  /** Returns whether an instance waits for another attempt to start on a node. */
  boolean isRetried(String name, String node) {
    return known.contains(new Trigger(name, node, FailedStart.BANS));
  }

  private static void add(String node, NodeFacts facts, Set<Trigger> triggers) {
    facts.released().forEach((name, token) -> triggers.add(new Trigger(name, node, token)));
    facts
        .resources()
        .forEach((name, state) -> {
          Failure failure = state.failure();
          if (failure != null) {
            FailedStart start = state.failcount() > 0 ? FailedStart.BANS : FailedStart.AVOIDS;
            triggers.add(new Trigger(name, node, failure.retry() == null ? failure : start));
          }
        });
  }
}
