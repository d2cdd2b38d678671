package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Decision.Step;
import io.pacekeeper.core.scheduler.Pins.Placement;
import io.pacekeeper.core.scheduler.ResourceStatus.Place;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A decision, and everything that it was made from.
 *
 * @param steps what may be begun now
 */
record SchedulingResult(
    DecisionIndex decisionIndex,
    History history,
    NodeStatus nodes,
    Decision decision,
    Set<Step> steps) {

  Cib cib() {
    return decisionIndex.cib;
  }

  Pins pins() {
    return history.pins();
  }

  /**
   * Returns the resources that get fewer nodes than in another decision. A promotion counts as one.
   */
  Set<String> runsLessThan(SchedulingResult other) {
    return IntStream.range(0, decisionIndex.resources.size())
        .filter(r -> !decisionIndex.isOrphan(r) && placed(r) < other.placed(r))
        .mapToObj(r -> decisionIndex.resources.get(r).id())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private int placed(int r) {
    return decision.assigned(r).size() + decision.promoted(r);
  }

  /** Returns what some of the steps end. */
  Set<Placement> ended(Predicate<Step> by) {
    return steps.stream()
        .filter(by)
        .map(step -> Placement.endedBy(step, decisionIndex))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns whether a step stops or demotes something healthy on a node where it could stay. */
  boolean isVoluntary(Step step) {
    Place place = history.place(step.resource(), step.name(), step.node());
    return step.ends()
        && place != null
        && Pins.runsWell(place)
        && nodes.isAvailable(step.node())
        && decisionIndex.hasCode(step.resource(), step.node());
  }
}
