package io.pacekeeper.core.controller.dc;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the resources to which a new failure or release, or the end of one, is a reason to move.
 */
final class Incidents {
  /** Stands for the capacity of the nodes among the names of resources and groups. */
  private static final String CAPACITY = "(capacity)";

  private Set<Incident> known = Set.of();

  /**
   * What has happened to an instance on a node.
   *
   * @param detail tells it from earlier incidents
   */
  private record Incident(String name, String node, Object detail) {}

  /**
   * A start that has failed, however often. Another attempt changes nothing for other resources.
   */
  private enum FailedStart {
    BANS,
    AVOIDS
  }

  /** Returns the resources that are affected by what has happened since the last call. */
  Set<String> look(EffectiveResources effective, Map<String, NodeFacts> nodes) {
    Set<Incident> present = new HashSet<>();
    nodes.forEach((node, facts) -> add(node, facts, present));
    Deque<String> open = new ArrayDeque<>();
    Sets.symmetricDifference(known, present)
        .forEach(incident -> open.add(InstanceName.resource(incident.name())));
    known = present;
    if (open.isEmpty()) {
      return Set.of();
    }
    Multimap<String, String> effects = effects(effective);
    Set<String> affected = new HashSet<>();
    while (!open.isEmpty()) {
      String next = open.remove();
      if (affected.add(next)) {
        open.addAll(effects.get(next));
      }
    }
    return affected;
  }

  /** Returns whether an instance waits for another attempt to start on a node. */
  boolean isRetried(String name, String node) {
    return known.contains(new Incident(name, node, FailedStart.BANS));
  }

  private static void add(String node, NodeFacts facts, Set<Incident> incidents) {
    facts.released().forEach((name, token) -> incidents.add(new Incident(name, node, token)));
    facts
        .resources()
        .forEach(
            (name, state) -> {
              Failure failure = state.failure();
              if (failure != null) {
                FailedStart start = state.failcount() > 0 ? FailedStart.BANS : FailedStart.AVOIDS;
                incidents.add(new Incident(name, node, failure.retry() == null ? failure : start));
              }
            });
  }

  /** Returns what may have to stop or move when a resource or group does. */
  private static Multimap<String, String> effects(EffectiveResources effective) {
    Multimap<String, String> effects = ArrayListMultimap.create();
    effective.extended().waits().forEach(wait -> effects.put(wait.first(), wait.then()));
    for (ResourceDefinition one : effective.definitions().values()) {
      one.constraints().orders().forEach(order -> effects.put(order.first(), one.id()));
      one.constraints().colocations().forEach(other -> tie(one.id(), other.with(), effects));
      GroupMembership group = one.group();
      if (group != null) {
        tie(one.id(), group.name(), effects);
      }
      if (effective.options().placement().countsCapacity()
          && !one.needs().utilization().isEmpty()) {
        tie(one.id(), CAPACITY, effects);
      }
    }
    return effects;
  }

  private static void tie(String one, String other, Multimap<String, String> effects) {
    effects.put(one, other);
    effects.put(other, one);
  }
}
