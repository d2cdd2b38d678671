package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import java.util.List;
import java.util.Objects;

/**
 * Steers resources away from nodes on which they would wait long for a clone's instance. For
 * example, a service must start after the local instance of a cache, and the cache has failed on
 * node1. What happens depends on how soon the cache can restart there:
 *
 * <ul>
 *   <li>If the cache fails to start, or must first wait for the slow stop of another resource, the
 *       policy engine prefers other nodes for the service. The service is not banned from node1,
 *       because a ban would also move the resources that it is colocated with.
 *   <li>If the cache waits only for quick stops, the service may stay on node1 if it is already
 *       there, but does not move there from another node.
 * </ul>
 */
record UnreadyNodes(DecisionIndex decisionIndex, ReportedResources reported) {
  void applyTo(WorkingSet working) {
    SetMultimap<Integer, WorkingNode> ailing = HashMultimap.create();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      if (InstanceWaits.isOnEveryNode(decisionIndex.resources.get(r))) {
        for (WorkingNode node : working.nodes()) {
          if (isRetried(r, node) || on(r, node).stream().anyMatch(Place::isFailed)) {
            ailing.put(r, node);
          }
        }
      }
    }
    for (int clone : ailing.keySet()) {
      List<Integer> dependents = dependents(clone);
      for (WorkingNode node : ailing.get(clone)) {
        boolean retried = isRetried(clone, node);
        mark(working, node, dependents, retried);
        if (retried
            && working.resourceById(decisionIndex.engineTop(clone)) instanceof WorkingClone whole) {
          whole.refusing().add(node);
        }
      }
    }
  }

  private void mark(WorkingSet working, WorkingNode node, List<Integer> dependents, boolean all) {
    List<String> slow =
        dependents.stream()
            .filter(r -> SlowStops.has(decisionIndex.resources.get(r)) && !on(r, node).isEmpty())
            .filter(r -> !decisionIndex.resources.get(r).handling().job())
            .map(decisionIndex::engineTop)
            .toList();
    boolean occupied = dependents.stream().anyMatch(r -> !on(r, node).isEmpty());
    for (int r : dependents) {
      WorkingResource top = working.resourceById(decisionIndex.engineTop(r));
      if (top != null && (all || slow.stream().anyMatch(other -> !other.equals(top.id())))) {
        top.setUnready(node);
      } else if (top != null && occupied) {
        top.setRestarting(node);
      }
    }
  }

  private List<Integer> dependents(int clone) {
    return decisionIndex
        .graph
        .followers(decisionIndex.graphId(clone), Wait.class)
        .filter(wait -> wait.binds() && wait.origin() != Origin.GROUP)
        .map(wait -> decisionIndex.resource(wait.then().resource()))
        .flatMap(r -> Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r)).stream())
        .distinct()
        .toList();
  }

  private List<Place> on(int r, WorkingNode node) {
    int n = decisionIndex.node(node.name());
    return reported.of(r).active().stream().filter(place -> place.node() == n).toList();
  }

  private boolean isRetried(int clone, WorkingNode node) {
    return FailedStarts.isRetried(decisionIndex, clone, decisionIndex.node(node.name()));
  }
}
