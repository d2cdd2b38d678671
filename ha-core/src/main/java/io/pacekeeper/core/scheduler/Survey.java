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
 * Finds the resources that a move may affect although no constraint ties them to it. The others are
 * settled: they are healthy, no correction concerns them, and they stay however full the nodes are.
 *
 * <p>A service with a stickiness of 0 on node1 stays only while no other node has fewer resources.
 * To find all such cases, the engine runs twice, and gives ties first to the first node and then to
 * the last one. A resource that depends on a tie gets another node in one of the runs.
 *
 * @param unsettled the ids of these resources
 * @param counts the turns of the engine, which hold for the settled resources in any run
 * @param runs how often the engine has run for this
 */
record Survey(Set<String> unsettled, Recording counts, int runs) {
  /** Surveys a cluster in which capacities do not count. */
  static Survey of(Cib cib, Instant now) {
    DecisionIndex index = DecisionIndex.of(cib);
    ReportedResources reported = ReportedResources.of(index, now);
    NodeStatus nodes = NodeStatus.of(index, reported);
    Recording forwards = new Recording(index, /* lastNodeWins= */ false);
    Recording backwards = new Recording(index, /* lastNodeWins= */ true);
    Decision first = Decision.withScores(index, nodes, reported, now, forwards);
    Decision second = Decision.withScores(index, nodes, reported, now, backwards);
    Search search = new Search(now, false);
    // Only the rules for primaries add bans where nothing has happened.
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
      // A resource that is left alone can block the stop of one that it starts after.
      boolean blocks = reported.of(r).hold() != null && cib.graph().isTied(id);
      if (!stays || blocks || !isSame(id, cib, corrected)) {
        unsettled.add(id);
      }
    }
    return new Survey(unsettled, forwards, 2 + search.runs());
  }

  private static boolean isSame(String id, Cib one, Cib other) {
    return Objects.equals(one.resources().get(id), other.resources().get(id));
  }

  /** Returns the resources of which more is known than where they run, including orphans. */
  private static Set<String> eventful(Cib cib) {
    Set<String> names = new HashSet<>(cib.restless());
    names.addAll(cib.circles().keySet());
    for (NodeState node : cib.nodes().values()) {
      names.addAll(node.released().keySet());
      names.addAll(node.restarting());
      node.resources()
          .forEach(
              (name, state) -> {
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
        && state.failcount() == 0;
  }

  /** A correction that lifts such a failure opens the node for every resource. */
  private static boolean closesItsNode(ResourceState state) {
    Failure failure = state.failure();
    return failure != null && failure.onFail() == OnFail.STANDBY;
  }
}
