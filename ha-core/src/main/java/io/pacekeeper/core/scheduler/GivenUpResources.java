package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps resources away from the nodes whose applications have given them up, as long as nothing
 * runs less for that. If no other node can run a resource, it comes back to the one that gave it up
 * first.
 */
final class GivenUpResources {
  /** The id of the constraints, for explanations. */
  static final String ID = "released";

  /** More attempts than it takes unless the bans contradict each other through other resources. */
  private static final int MAX_ATTEMPTS = 10;

  /** A resource that a node has given up. Later ones have larger tokens. */
  private record GivenUp(String resource, long token, ResourceLocation ban) {}

  private GivenUpResources() {}

  /** Returns the bans that count now. */
  static List<ResourceLocation> bans(Cib cib, Instant now) {
    List<GivenUp> givenUp = all(cib);
    if (givenUp.isEmpty()) {
      return List.of();
    }
    Map<String, Integer> possible = null;
    for (int i = 0; i < MAX_ATTEMPTS && !givenUp.isEmpty(); i++) {
      List<ResourceLocation> bans = givenUp.stream().map(GivenUp::ban).toList();
      Map<String, Integer> running = running(cib.with(bans), now);
      if (runsEverything(cib, running)) {
        return bans;
      }
      possible = possible == null ? running(cib, now) : possible;
      Set<String> lacking = new TreeSet<>();
      possible.forEach(
          (resource, count) -> {
            if (running.getOrDefault(resource, 0) < count) {
              lacking.add(resource);
            }
          });
      if (lacking.isEmpty()) {
        return bans;
      }
      lift(givenUp, lacking);
    }
    return List.of();
  }

  /** Returns whether nothing more could run. Of clones that is not known without a decision. */
  private static boolean runsEverything(Cib cib, Map<String, Integer> running) {
    return cib.resources().values().stream()
        .allMatch(
            definition ->
                definition.cloning() == null && running.getOrDefault(definition.id(), 0) > 0);
  }

  /** Returns what all nodes have given up, oldest first. */
  private static List<GivenUp> all(Cib cib) {
    List<GivenUp> all = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      if (node.membership() == Membership.ONLINE) {
        node.released().forEach((name, token) -> add(all, cib, node, name, token));
      }
    }
    all.sort(Comparator.comparingLong(GivenUp::token));
    return all;
  }

  private static void add(List<GivenUp> all, Cib cib, NodeState node, String name, long token) {
    ResourceDefinition definition = cib.resources().get(InstanceName.resource(name));
    if (definition == null || isWanted(cib, definition, name, node.name())) {
      return;
    }
    ResourceState state = node.resource(name);
    boolean promotable = definition.isPromotable();
    // With a newer token it is back, or on its way.
    if ((promotable ? state.promotion().token() : state.token()) <= token) {
      Role role = promotable ? Role.PROMOTED : Role.STARTED;
      LocationConstraint ban = new LocationConstraint(node.name(), null, -Score.INFINITY, role);
      all.add(
          new GivenUp(
              definition.id(),
              token,
              new ResourceLocation(
                  ID,
                  ShardPlacement.isShard(name, cib.resources()) ? name : definition.id(),
                  ban,
                  null)));
    }
  }

  /** Returns whether a resource has to be on a node, such as one that an administrator moves. */
  private static boolean isWanted(
      Cib cib, ResourceDefinition definition, String name, String node) {
    return Stream.concat(
            definition.locations().stream(),
            cib.shards().locations().stream()
                .filter(one -> one.resource().equals(name))
                .map(ResourceLocation::location))
        .anyMatch(location -> node.equals(location.node()) && location.score() >= Score.INFINITY);
  }

  /** Drops the oldest ban of each resource that lacks a node, or the newest one of all. */
  private static void lift(List<GivenUp> givenUp, Set<String> lacking) {
    boolean dropped = false;
    for (String resource : lacking) {
      for (GivenUp one : givenUp) {
        if (one.resource().equals(resource)) {
          givenUp.remove(one);
          dropped = true;
          break;
        }
      }
    }
    if (!dropped) {
      givenUp.remove(givenUp.size() - 1);
    }
  }

  /** Returns how much would run of each resource. A promoted instance counts twice. */
  private static Map<String, Integer> running(Cib cib, Instant now) {
    DecisionIndex decisionIndex = DecisionIndex.of(cib);
    Decision decision = SchedulingResult.of(decisionIndex, now, Pins.NONE, false).decision();
    Map<String, Integer> running = new HashMap<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      int count = 0;
      for (Decision.Assigned place : decision.assigned(r)) {
        count += place.promoted() ? 2 : 1;
      }
      running.put(decisionIndex.resources.get(r).id(), count);
    }
    return running;
  }
}
