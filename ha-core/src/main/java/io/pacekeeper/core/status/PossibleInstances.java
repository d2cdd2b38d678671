package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.whatif.PlayedDecision;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How many instances the scheduler would run if nothing had failed and nothing were left alone, not
 * even by the guard against endless moves. It is asked on first use, so the status of a cluster in
 * which nothing is missing costs no decision.
 */
final class PossibleInstances {
  record Key(String resource, boolean promoted) {}

  private final Cib cib;
  private final Instant now;
  private final Map<Key, Integer> counts = new HashMap<>();
  private boolean asked;
  private boolean known;

  PossibleInstances(Cib cib, Instant now) {
    this.cib = cib;
    this.now = now;
  }

  /** Returns the possible instances of a resource, or a default if nothing can be decided. */
  int of(String resource, boolean promoted, int otherwise) {
    if (!asked) {
      ask();
    }
    return known ? counts.getOrDefault(new Key(resource, promoted), 0) : otherwise;
  }

  private void ask() {
    asked = true;
    try {
      for (PlayedDecision step :
          PlayedDecision.sequence(sound(cib), now, Scheduler::scheduleUnguarded)) {
        count(step.played().cib()).forEach((key, count) -> counts.merge(key, count, Math::max));
        // A promotion follows in the decision after the start, and so does what waits for it.
        if (!changesPromotable(step.transition())) {
          break;
        }
      }
      known = true;
    } catch (RuntimeException | StackOverflowError undecided) {
      known = false; // The status is needed most when nothing can be decided.
    }
  }

  private boolean changesPromotable(Transition transition) {
    return transition.actions().stream()
        .filter(ResourceAction.class::isInstance)
        .map(action -> InstanceName.resource(((ResourceAction) action).resource()))
        .map(id -> cib.resources().get(id))
        .anyMatch(definition -> definition != null && definition.isPromotable());
  }

  /** Returns the cluster without failures, maintenance, and doubts about nodes. */
  private static Cib sound(Cib cib) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
    resources.replaceAll((id, definition) -> managed(definition));
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) -> sound(node));
    return cib.withResources(resources)
        .withNodes(nodes)
        .withOptions(cib.options().withMaintenanceMode(false));
  }

  private static ResourceDefinition managed(ResourceDefinition definition) {
    return definition.managed() && !definition.maintenance()
        ? definition
        : Overrides.apply(
            Overrides.apply(definition, "is-managed", "true"), "maintenance", "false");
  }

  private static NodeState sound(NodeState node) {
    boolean online = node.membership() == Membership.ONLINE;
    SortedMap<String, ResourceState> running = new TreeMap<>(node.resources());
    running.values().removeIf(state -> !online || state.phase() != ResourceState.Phase.STARTED);
    // Only the numbers of instances are wanted, not which of them is promoted.
    return new NodeState(
        node.name(),
        online ? Membership.ONLINE : Membership.OFFLINE,
        node.standby(),
        false,
        node.leaving(),
        node.attributes(),
        node.agents(),
        running,
        null,
        node.capacity(),
        node.released(),
        /* lastingScores= */ Map.of(),
        /* restarting= */ Set.of());
  }

  /** Counts the started and the promoted instances of each resource. */
  static Map<Key, Integer> count(Cib supposed) {
    Map<Key, Integer> active = new HashMap<>();
    for (NodeState node : supposed.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            if (state.phase() == ResourceState.Phase.STARTED) {
              String resource = InstanceName.resource(name);
              active.merge(new Key(resource, false), 1, Integer::sum);
              if (state.isPossiblyPromoted()) {
                active.merge(new Key(resource, true), 1, Integer::sum);
              }
            }
          });
    }
    return active;
  }
}
