package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.RestartStops;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Maintains {@link OrdersDocument#restarting}, the list of instances that were stopped on a node
 * for a restart and should start there again. An instance is added together with its stop order. It
 * is normally removed after the restart, whenever the node next gets orders. But if the instance
 * has started on another node, the DC writes new orders just to remove it.
 */
final class RestartNotes {
  private final Map<String, NodeTracker.Entry> nodes;
  private final Map<String, ResourceDefinition> definitions;
  private final RestartStops stops;
  private final Map<String, Set<String>> added = new HashMap<>();

  RestartNotes(
      Transition transition, Map<String, NodeTracker.Entry> nodes, EffectiveResources effective) {
    this.nodes = nodes;
    this.definitions = effective.definitions();
    this.stops = new RestartStops(transition, effective.restarts());
  }

  /**
   * Adds the action's instance to its node's restarting instances, if the action is a stop that
   * belongs to a restart.
   */
  void add(ResourceAction action) {
    if (stops.contain(action)) {
      added.computeIfAbsent(action.node(), node -> new HashSet<>()).add(action.resource());
    }
  }

  /**
   * Returns whether an instance that is listed as restarting on {@code node} now runs on another
   * node. The entry must then be removed. It gives the instance stickiness on {@code node}, so the
   * instance would move back there after its next failure.
   */
  boolean isOutdated(String node) {
    Set<String> noted = facts(node).restarting();
    return !noted.isEmpty() && noted.stream().anyMatch(name -> runsElsewhere(name, node));
  }

  /** Returns the instances that the node's next orders must list as restarting. */
  Set<String> of(String node) {
    Set<String> notes = new HashSet<>(added.getOrDefault(node, Set.of()));
    for (String name : facts(node).restarting()) {
      if (isUnderWay(name, node)) {
        notes.add(name);
      }
    }
    return notes;
  }

  private boolean isUnderWay(String name, String node) {
    Phase phase = phase(name, node);
    return phase != Phase.STARTED
        && phase != Phase.FAILED
        && definitions.containsKey(InstanceName.resource(name))
        && !runsElsewhere(name, node);
  }

  private boolean runsElsewhere(String name, String node) {
    ResourceDefinition definition = definitions.get(InstanceName.resource(name));
    return definition != null
        && !definition.isAnonymousClone()
        && phase(name, node) == Phase.STOPPED
        && nodes.keySet().stream().anyMatch(other -> phase(name, other) == Phase.STARTED);
  }

  private Phase phase(String name, String node) {
    return facts(node).resources().getOrDefault(name, ResourceState.STOPPED).phase();
  }

  private NodeFacts facts(String node) {
    return Objects.requireNonNull(nodes.get(node)).facts();
  }
}
