package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Hindsight;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Pauses the balancing of a service's shards while a stopped resource waits only for those shards
 * to start. Each move of a shard causes another start, which would delay that resource again.
 */
final class AwaitedShards {
  private AwaitedShards() {}

  static SchedulingResult pauseBalance(SchedulingResult decided, Search search) {
    Set<Integer> moving = new HashSet<>();
    for (Step step : decided.steps()) {
      if (decided.decisionIndex().resources.get(step.resource()).isSharded()
          && decided.isVoluntary(step)) {
        moving.add(step.resource());
      }
    }
    if (moving.isEmpty()) {
      return decided;
    }
    List<Step> waiting =
        decided.decision().steps().stream()
            .filter(step -> step.operation() == Operation.START)
            .filter(step -> !decided.steps().contains(step) || !step.after().isEmpty())
            .filter(
                step -> step.after().stream().allMatch(first -> !first.name().equals(step.name())))
            .toList();
    Hindsight known = decided.pins().hindsight();
    Set<Integer> awaited = awaited(waiting, moving, decided);
    if (!awaited.isEmpty()) {
      SchedulingResult then =
          search.again(
              DecisionIndex.of(started(decided, awaited)),
              decided.pins().with(known.withAwaited(awaited)));
      Set<Step> late = SlowStops.holdUp(then.decision().steps(), then.decisionIndex());
      Set<String> possible =
          then.steps().stream()
              .filter(step -> step.operation() == Operation.START && !late.contains(step))
              .map(Step::name)
              .collect(Collectors.toSet());
      awaited =
          awaited(
              waiting.stream().filter(step -> possible.contains(step.name())).toList(),
              moving,
              decided);
    }
    return awaited.isEmpty() ? decided : search.again(decided, known.withAwaited(awaited));
  }

  private static Set<Integer> awaited(
      List<Step> starts, Set<Integer> moving, SchedulingResult decided) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    return starts.stream()
        .map(step -> Act.reaching(decisionIndex.graphId(step.resource()), false))
        .distinct()
        .flatMap(decisionIndex.graph::waitsOf)
        .filter(wait -> wait.origin() != Origin.GROUP)
        .map(wait -> decisionIndex.resource(wait.first().resource()))
        .filter(moving::contains)
        .collect(Collectors.toSet());
  }

  /** Returns the cluster in which the starts of these shards that are under way have succeeded. */
  private static Cib started(SchedulingResult decided, Set<Integer> shards) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(decided.cib().nodes());
    nodes.replaceAll((name, node) ->
        node.withResources(
            Maps.transformEntries(
                node.resources(),
                (instance, state) ->
                    (state.phase() == Phase.STARTING || state.phase() == Phase.UNKNOWN)
                            && shards.contains(
                                decided.decisionIndex().resource(InstanceName.resource(instance)))
                        ? state.with(Phase.STARTED)
                        : state)));
    return decided.cib().withNodes(nodes);
  }
}
