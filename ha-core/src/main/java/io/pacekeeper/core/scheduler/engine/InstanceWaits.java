package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets an action go ahead without waiting for one instance of a clone, if another instance keeps
 * running. The policy engine makes an action that depends on a clone wait for all its instances, so
 * one slow or failing instance would delay every dependent resource.
 *
 * <p>See {@code docs/design/scheduler.md#what-a-step-waits-for}.
 */
final class InstanceWaits {
  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final List<Step> steps;
  private final WorkingSet working;
  private final Map<String, Boolean> failed = new HashMap<>();
  private final Map<Integer, Set<Integer>> needs = new HashMap<>();
  private final Map<List<Integer>, List<Edge>> ties = new HashMap<>();
  private Set<Step> slow = Set.of();

  /** All stops, and the steps that wait for them. */
  private Set<Step> behindStops = Set.of();

  private final SetMultimap<String, Integer> stops = HashMultimap.create();
  private final Map<Integer, Boolean> goingOn = new HashMap<>();

  InstanceWaits(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      List<Step> steps,
      WorkingSet working) {
    this.working = working;
    this.decisionIndex = decisionIndex;
    this.reported = reported;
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
    behindStops = SlowStops.holdUp(steps, r -> true);
    for (Step step : steps) {
      step.after().removeIf(first -> isNeedless(first, step) && !isSerialized(first));
    }
  }

  private boolean isNeedless(Step first, Step then) {
    boolean elsewhere = first.node() != then.node();
    if (elsewhere && first.operation() == Operation.STOP && then.operation() == Operation.START) {
      return meetOnlyInClone(first, then) || areOnlyApart(first, then);
    }
    if (areOfOneClone(first, then)) {
      return false;
    }
    if (first.operation() == Operation.START) {
      return isDispensable(first.resource(), first.name(), first.node(), then.node())
          || (behindStops.contains(first)
              && elsewhere
              && isPlainClone(first.resource())
              && goesOn(first.resource()));
    }
    // A dependent that is stopping still has the other instances.
    return slow.contains(first)
        && first.operation() == Operation.STOP
        && then.operation() == Operation.STOP
        && (definition(then.resource()).isSharded() || (elsewhere && isPlainClone(then.resource())))
        && goesOn(then.resource())
        && !losesItsHost(first, then);
  }

  /** Returns whether a dependent has to be with a resource that leaves its node. */
  private boolean losesItsHost(Step dependent, Step stop) {
    return (dependent.node() == stop.node()
            || !decisionIndex.graph.colocationAttributes().isEmpty())
        && ties(dependent, stop).stream()
            .anyMatch(edge -> edge instanceof Edge.Colocation with && with.needed())
        && goingOn(stop.resource()).noneMatch(place -> place.node() == stop.node());
  }

  /** The engine keeps shards apart from another resource as a whole, whatever their nodes. */
  private boolean areOnlyApart(Step stop, Step start) {
    List<Edge> ties = ties(stop, start);
    return (definition(stop.resource()).isSharded() || definition(start.resource()).isSharded())
        && !ties.isEmpty()
        && ties.stream()
            .allMatch(edge -> edge instanceof Edge.Colocation apart && !apart.attracts())
        && decisionIndex.graph.colocationAttributes().isEmpty()
        && Collections.disjoint(withNeeds(stop.resource()), withNeeds(start.resource()));
  }

  /** Returns the edges between the resources of two steps, or their groups. */
  private List<Edge> ties(Step one, Step other) {
    return ties.computeIfAbsent(
        List.of(one.resource(), other.resource()),
        any ->
            members(one.resource()).stream()
                .map(decisionIndex::graphId)
                .flatMap(id ->
                    decisionIndex
                        .graph
                        .ties(id, Edge.class)
                        .filter(edge ->
                            members(other.resource())
                                .contains(decisionIndex.resource(edge.other(id)))))
                .toList());
  }

  private List<Integer> members(int r) {
    return Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r));
  }

  /**
   * Returns whether a dependent on a node need not wait for an instance. That holds for a shard
   * that is retried, has yet to stop, or queues on a node where starts fail. It also holds for a
   * clone's retry on another node.
   */
  boolean isDispensable(int r, String name, int node, int dependentOn) {
    return definition(r).isSharded()
        ? goesOn(r)
            && (stops.containsKey(name)
                || failed.computeIfAbsent(name, any -> hasFailed(r, name))
                || refuses(node, r))
        : isPlainClone(r)
            && node != dependentOn
            && goesOn(r)
            && FailedStarts.isRetried(decisionIndex, r, node);
  }

  private boolean refuses(int node, int r) {
    return !reported.of(r).failures().isEmpty()
        && working.resourceById(decisionIndex.engineTop(r)) instanceof WorkingClone clone
        && clone.refusing().stream().anyMatch(one -> decisionIndex.node(one.name()) == node);
  }

  private boolean hasFailed(int r, String name) {
    return members(r).stream()
        .map(member -> decisionIndex.engineName(member, name))
        .anyMatch(part ->
            decisionIndex.nodes.stream()
                .map(node -> node.resource(part))
                .anyMatch(state -> state.failure() != null || FailedStarts.isLifted(state)));
  }

  /** The engine puts all stops of a clone and its dependents before all their starts. */
  private boolean meetOnlyInClone(Step stop, Step start) {
    if (areOfOneClone(stop, start)) {
      return isOnEveryNode(definition(start.resource()));
    }
    return !isApart(stop, start)
        && Sets.intersection(withNeeds(stop.resource()), withNeeds(start.resource())).stream()
            .anyMatch(r -> isOnEveryNode(definition(r)) && goesOn(r));
  }

  /** Returns whether a constraint keeps a step from happening beside a stop. */
  boolean excludes(Step stop, Step then) {
    return isSerialized(stop) || (!then.ends() && isApart(stop, then));
  }

  private boolean isApart(Step stop, Step start) {
    return ties(start, stop).stream()
        .anyMatch(edge ->
            edge instanceof Edge.Colocation apart
                ? !apart.attracts()
                : edge.first().activates() != edge.then().activates());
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
  static boolean isOnEveryNode(ResourceDefinition definition) {
    return isPlainClone(definition) && Objects.requireNonNull(definition.cloning()).max() == 0;
  }

  private boolean goesOn(int r) {
    return goingOn.computeIfAbsent(r, any -> goingOn(r).findAny().isPresent());
  }

  private Stream<Place> goingOn(int r) {
    return reported.of(r).active().stream()
        .filter(place ->
            place.phase() == Phase.STARTED && !stops.containsEntry(place.name(), place.node()));
  }

  private boolean isPlainClone(int r) {
    return isPlainClone(definition(r));
  }

  private static boolean isPlainClone(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    return cloning != null
        && !cloning.globallyUnique()
        && !cloning.ordered()
        && cloning.promotion() == null
        && cloning.min() == 0
        && definition.handling().notifyTimeout() == null;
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
