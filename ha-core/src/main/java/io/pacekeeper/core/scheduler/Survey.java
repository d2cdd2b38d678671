package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.Decision.Assigned;
import io.pacekeeper.core.scheduler.engine.TurnCounts.Recording;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the resources that a move may affect although no constraint ties them to the moving
 * resource. They are called unsettled. For example, a service with a stickiness of 0 runs on node1.
 * If a move leaves node2 with fewer resources than node1, that service may move to node2.
 *
 * <p>To find the resources whose place depends on the load in this way, the policy engine runs
 * twice. Among nodes with equal scores, one run chooses the first node, and the other run the last.
 * A resource is unsettled if either run moves it. It is also unsettled if it is not healthy, or if
 * the scheduler adds a ban for it.
 *
 * @param unsettled the ids of the unsettled resources
 * @param counts how many instances of each resource the engine placed on each node. An unrelated
 *     move can change these numbers only for unsettled resources
 * @param passes how often the survey has called the engine
 */
record Survey(Set<String> unsettled, Recording counts, int passes) {
  /** Finds the unsettled resources of a cluster. The cluster's options must ignore capacities. */
  static Survey of(Cib cib, Instant now) {
    DecisionIndex index = DecisionIndex.of(cib);
    ReportedResources reported = ReportedResources.of(index, now);
    NodeStatus nodes = NodeStatus.of(index, reported);
    Recording forwards = new Recording(index, /* lastNodeWins= */ false);
    Recording backwards = new Recording(index, /* lastNodeWins= */ true);
    Decision first = Decision.withScores(index, nodes, reported, now, forwards);
    Decision second = Decision.withScores(index, nodes, reported, now, backwards);
    Search search = new Search(now, false);
    // The scheduler may add bans of its own after the policy engine has run. To see those bans, run
    // the whole scheduler, but only if there is a promotable resource. Other resources are banned
    // only after an event such as a failure, and eventful() finds those resources anyway.
    boolean promotable =
        cib.resources().values().stream().anyMatch(ResourceDefinition::isPromotable);
    Cib corrected = promotable ? search.decideUnguarded(cib).cib() : cib;

    Set<String> unsettled = eventful(cib);
    for (Decision decision : List.of(first, second)) {
      decision.steps().forEach(step -> unsettled.add(index.resources.get(step.resource()).id()));
    }
    for (int r = 0; r < cib.resources().size(); r++) {
      String id = index.resources.get(r).id();
      Set<Assigned> places =
          reported.of(r).active().stream()
              .map(place -> new Assigned(place.name(), place.node(), place.isPromoted()))
              .collect(Collectors.toSet());
      boolean stays =
          places.equals(Set.copyOf(first.assigned(r)))
              && places.equals(Set.copyOf(second.assigned(r)))
              && forwards.agreesWith(backwards, r);
      // A resource that the cluster leaves alone, as in maintenance, can block the stop of a
      // resource that it depends on. So it is unsettled if constraints tie it to others.
      boolean blocks = reported.of(r).hold() != null && cib.graph().isTied(id);
      if (!stays || blocks || !isSame(id, cib, corrected)) {
        unsettled.add(id);
      }
    }
    return new Survey(unsettled, forwards, 2 + search.passes());
  }

  private static boolean isSame(String id, Cib one, Cib other) {
    return Objects.equals(one.resources().get(id), other.resources().get(id));
  }

  /**
   * Returns the resources that are not simply running or stopped: for example those that have
   * failed, are starting or restarting, or are no longer declared.
   */
  private static Set<String> eventful(Cib cib) {
    Set<String> names = new HashSet<>(cib.restless());
    names.addAll(cib.circles().keySet());
    for (NodeState node : cib.nodes().values()) {
      names.addAll(node.released().keySet());
      names.addAll(node.restarting());
      node.resources()
          .forEach((name, state) -> {
            if (!isCalm(state) || !cib.resources().containsKey(InstanceName.resource(name))) {
              names.add(name);
            }
          });
      if (node.resources().values().stream().anyMatch(Survey::closesItsNode)) {
        names.addAll(cib.resources().keySet());
      }
    }
    return names.stream()
        .map(InstanceName::resource)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean isCalm(ResourceState state) {
    Stage stage = state.promotion().stage();
    return (state.phase() == Phase.STARTED || state.phase() == Phase.STOPPED)
        && (stage == Stage.PROMOTED || stage == Stage.UNPROMOTED)
        && state.failure() == null
        // The failure count remains after a restart, so ignore it if the instance runs again.
        && (state.failcount() == 0 || state.phase() == Phase.STARTED);
  }

  /**
   * Returns whether this resource's failure has put its node in standby. A retry of the resource
   * can end that standby, and any other resource could then move to the node.
   */
  private static boolean closesItsNode(ResourceState state) {
    Failure failure = state.failure();
    return failure != null && failure.onFail() == OnFail.STANDBY;
  }
}
