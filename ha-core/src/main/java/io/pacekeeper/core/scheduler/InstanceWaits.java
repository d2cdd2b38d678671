package io.pacekeeper.core.scheduler;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Decision.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Says which instances others need not wait for, while some instance of their resource goes on. The
 * engine orders clones as wholes, so one slow or failing instance would hold up all.
 */
final class InstanceWaits {
  private final DecisionIndex decisionIndex;
  private final History history;
  private final List<Step> steps;
  private final Map<Integer, Set<Integer>> needs = new HashMap<>();
  private Set<Step> slow = Set.of();

  /** Shards queue for their stops, so together they are slow, too. */
  private Set<Step> behindShards = Set.of();

  private final SetMultimap<String, Integer> stops = HashMultimap.create();
  private final Map<Integer, Boolean> goingOn = new HashMap<>();

  InstanceWaits(DecisionIndex decisionIndex, History history, List<Step> steps) {
    this.decisionIndex = decisionIndex;
    this.history = history;
    this.steps = steps;
    steps.stream()
        .filter(step -> step.operation() == Operation.STOP)
        .forEach(step -> stops.put(step.name(), step.node()));
  }

  void dropNeedless() {
    if (decisionIndex.resources.stream().allMatch(one -> one.cloning() == null)) {
      return;
    }
    slow = SlowStops.holdUp(steps, decisionIndex);
    behindShards = SlowStops.holdUp(steps, r -> definition(r).isSharded());
    for (Step step : steps) {
      step.after().removeIf(first -> isNeedless(first, step) && !isSerialized(first));
    }
  }

  private boolean isNeedless(Step first, Step then) {
    boolean elsewhere = first.node() != then.node();
    if ((slow.contains(first) || behindShards.contains(first))
        && elsewhere
        && first.operation() == Operation.STOP
        && then.operation() == Operation.START) {
      return meetOnlyInClone(first, then);
    }
    if (areOfOneClone(first, then)) {
      return false;
    }
    if (first.operation() == Operation.START) {
      return isDispensable(first.resource(), first.name())
          || (slow.contains(first)
              && elsewhere
              && isPlainClone(first.resource())
              && goesOn(first.resource()));
    }
    // A dependent that is stopping still has the other instances.
    return slow.contains(first)
        && first.operation() == Operation.STOP
        && then.operation() == Operation.STOP
        && (definition(then.resource()).isSharded() || (elsewhere && isPlainClone(then.resource())))
        && goesOn(then.resource());
  }

  /**
   * Returns whether what starts after shards does not wait for this one: it is retried, or has yet
   * to stop.
   */
  boolean isDispensable(int r, String name) {
    return definition(r).isSharded()
        && goesOn(r)
        && (stops.containsKey(name) || hasFailed(r, name));
  }

  private boolean hasFailed(int r, String name) {
    return Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r)).stream()
        .map(member -> decisionIndex.engineName(member, name))
        .anyMatch(
            part ->
                decisionIndex.nodes.stream()
                    .map(node -> node.resource(part))
                    .anyMatch(InstanceWaits::hasFailed));
  }

  /** Of a failed start whose ban is lifted, only the token is left. */
  private static boolean hasFailed(ResourceState state) {
    return state.failure() != null || (state.phase() == Phase.STOPPED && state.token() > 0);
  }

  /** The engine puts all stops of a clone and its dependents before all their starts. */
  private boolean meetOnlyInClone(Step stop, Step start) {
    if (areOfOneClone(stop, start)) {
      return isOnEveryNode(start.resource());
    }
    String starting = decisionIndex.graphId(start.resource());
    String stopping = decisionIndex.graphId(stop.resource());
    boolean excluded =
        decisionIndex
            .graph
            .ties(starting, Edge.class)
            .filter(edge -> edge.other(starting).equals(stopping))
            .anyMatch(
                edge ->
                    edge instanceof Edge.Colocation apart
                        ? !apart.attracts()
                        : edge.first().activates() != edge.then().activates());
    return !excluded
        && Sets.intersection(withNeeds(stop.resource()), withNeeds(start.resource())).stream()
            .anyMatch(r -> isOnEveryNode(r) && goesOn(r));
  }

  private Set<Integer> withNeeds(int r) {
    return needs.computeIfAbsent(
        r,
        any -> {
          Set<Integer> all = new HashSet<>(List.of(r));
          decisionIndex
              .graph
              .restarting(List.of(decisionIndex.graphId(r)))
              .forEach(act -> all.add(decisionIndex.resource(act.resource())));
          return all;
        });
  }

  /** Such a clone has no maximum, so no instance has to stop for another. */
  private boolean isOnEveryNode(int r) {
    return isPlainClone(r) && Objects.requireNonNull(definition(r).cloning()).max() == 0;
  }

  private boolean goesOn(int r) {
    return goingOn.computeIfAbsent(
        r,
        any ->
            history.of(r).active().stream()
                .anyMatch(
                    place ->
                        place.phase() == Phase.STARTED
                            && !stops.containsEntry(place.name(), place.node())));
  }

  private boolean isPlainClone(int r) {
    ClonePolicy cloning = definition(r).cloning();
    return cloning != null
        && !cloning.globallyUnique()
        && !cloning.ordered()
        && cloning.promotion() == null
        && cloning.min() == 0
        && definition(r).handling().notifyTimeout() == null;
  }

  private boolean areOfOneClone(Step first, Step then) {
    List<Integer> group = decisionIndex.groupOf(first.resource());
    return group == null ? first.resource() == then.resource() : group.contains(then.resource());
  }

  private boolean isSerialized(Step step) {
    return decisionIndex
        .graph
        .ties(decisionIndex.graphId(step.resource()), Wait.class)
        .anyMatch(Wait::serializes);
  }

  private ResourceDefinition definition(int r) {
    return decisionIndex.resources.get(r);
  }
}
