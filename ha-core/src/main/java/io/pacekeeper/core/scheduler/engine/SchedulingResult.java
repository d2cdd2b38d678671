package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.Pins.Placement;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A decision, and everything that it was made from.
 *
 * @param steps the steps that may begin now
 * @param whenIdle the stops of jobs that must not disturb a run
 */
public record SchedulingResult(
    DecisionIndex decisionIndex,
    ReportedResources reported,
    NodeStatus nodes,
    Decision decision,
    Set<Step> steps,
    Set<Step> whenIdle) {

  public SchedulingResult withWhenIdle(Set<Step> stops) {
    return new SchedulingResult(decisionIndex, reported, nodes, decision, steps, stops);
  }

  /** Returns whether the instance of a step is started or starting on the step's node. */
  public boolean runsWell(Step step) {
    Place place = reported.place(step.resource(), step.name(), step.node());
    return place != null && Pins.runsWell(place);
  }

  /** Returns whether a step moves a healthy instance to another node. */
  public boolean moves(Step step) {
    if (!isVoluntary(step)) {
      return false;
    }
    List<Integer> targets =
        decision.assigned(step.resource(), step.name()).stream()
            .filter(place -> step.operation() == Operation.STOP || place.promoted())
            .map(Decision.Assigned::node)
            .toList();
    return !targets.isEmpty() && !targets.contains(step.node());
  }

  /** Returns whether no pin may hold an instance: it scores below 0, or must run elsewhere. */
  public boolean hasToMove(Step step) {
    int score = decision.score(step.resource(), step.node());
    return (score < 0 && score > -Score.INFINITY)
        || decisionIndex.resources.get(step.resource()).locations().stream()
            .filter(location -> location.score() >= Score.INFINITY)
            .map(decisionIndex::matching)
            .anyMatch(
                wanted -> !wanted.get(step.node()) && wanted.stream().anyMatch(nodes::isAvailable));
  }

  public Cib cib() {
    return decisionIndex.cib;
  }

  public Pins pins() {
    return reported.pins();
  }

  /**
   * Returns the resources that get fewer nodes than in another decision. A promotion counts as one.
   */
  public Set<String> runsLessThan(SchedulingResult other) {
    return IntStream.range(0, decisionIndex.resources.size())
        .filter(r -> !decisionIndex.isOrphan(r) && placed(r) < other.placed(r))
        .mapToObj(r -> decisionIndex.resources.get(r).id())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private int placed(int r) {
    return decision.assigned(r).size() + decision.promoted(r);
  }

  /** Returns the placements that the matching steps end. */
  public Set<Placement> ended(Predicate<Step> by) {
    return steps.stream()
        .filter(by)
        .map(step -> Placement.endedBy(step, decisionIndex))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns the promotions of other copies than the last primaries. */
  public Set<Placement> failovers() {
    return steps.stream()
        .filter(step -> step.operation() == Operation.PROMOTE)
        .filter(step -> {
          List<Integer> last = nodesOfLastPrimaries(step.resource());
          return !last.isEmpty() && !last.contains(step.node());
        })
        .map(step -> new Placement(step.name(), decisionIndex.nodeName(step.node()), true))
        .collect(Collectors.toSet());
  }

  /** Returns the nodes on which the single services and the primaries among these resources are. */
  public Set<Integer> nodesOf(Set<String> ids) {
    return ids.stream()
        .flatMap(id -> decisionIndex.members(id).stream())
        .flatMap(r ->
            decisionIndex.resources.get(r).cloning() == null
                ? reported.of(r).active().stream().filter(Pins::runsWell).map(Place::node)
                : nodesOfLastPrimaries(r).stream())
        .collect(Collectors.toSet());
  }

  private List<Integer> nodesOfLastPrimaries(int r) {
    Replicas replicas = Replicas.of(decisionIndex, nodes::isAvailable, r);
    return replicas == null ? List.of() : replicas.primaries().stream().map(Replica::node).toList();
  }

  /** Returns whether a step stops or demotes a healthy instance where it could stay. */
  public boolean isVoluntary(Step step) {
    return step.ends()
        && runsWell(step)
        && nodes.isAvailable(step.node())
        && decisionIndex.hasCode(step.resource(), step.node());
  }
}
