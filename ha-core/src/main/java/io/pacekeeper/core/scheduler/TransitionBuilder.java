package io.pacekeeper.core.scheduler;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.FenceAction;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.Decision.Assigned;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.StepOrder;
import io.pacekeeper.core.scheduler.explain.ActionReasons;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Unclean;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Turns a decision into a transition. Unclean nodes are fenced first, and resources that could be
 * active there start elsewhere only afterwards. The other actions are sorted by resource as far as
 * their dependencies allow. An action never depends on one with a larger number.
 */
final class TransitionBuilder {
  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final Decision decision;
  private final ActionReasons reasons;
  private final Set<Step> whenIdle;
  private final List<Action> actions = new ArrayList<>();
  private final int[] fences;
  private final Map<Step, Integer> numbers = new HashMap<>();

  private TransitionBuilder(SchedulingResult decided, ActionReasons reasons) {
    this.decisionIndex = decided.decisionIndex();
    this.reported = decided.reported();
    this.decision = decided.decision();
    this.reasons = reasons;
    this.whenIdle = decided.whenIdle();
    this.fences = new int[decisionIndex.nodes.size()];
  }

  static Transition of(SchedulingResult decided, ActionReasons reasons, Search search) {
    TransitionBuilder graph = new TransitionBuilder(decided, reasons);
    graph.fence();
    StepOrder.of(decided).forEach(graph::add);
    return new Transition(
        Collections.unmodifiableList(graph.actions),
        graph.assignment(),
        Claim.earlier(decided.reported().nextExpiry(), search.recheckAt()),
        search.passes());
  }

  private void fence() {
    Arrays.fill(fences, -1);
    for (int n = 0; n < fences.length; n++) {
      if (decisionIndex.nodes.get(n).membership() == Membership.UNCLEAN) {
        fences[n] = actions.size();
        actions.add(
            new FenceAction(fences[n], decisionIndex.nodeName(n), List.of(), "node is unclean"));
      }
    }
  }

  private void add(Step step) {
    TreeSet<Integer> after = new TreeSet<>();
    step.after().forEach(first -> after.add(numbers.get(first)));
    for (Unclean place : reported.of(step.resource()).unclean()) {
      if (endsBefore(place, step)) {
        after.add(fences[place.node()]);
      }
    }
    int number = actions.size();
    numbers.put(step, number);
    actions.add(
        new ResourceAction(
            number,
            step.operation(),
            step.name(),
            decisionIndex.nodeName(step.node()),
            reduced(after),
            reasons.of(step),
            step.locks(),
            migrates(step),
            whenIdle.contains(step)));
  }

  /** Returns whether a step stops a healthy resource that can take its state to its next node. */
  private boolean migrates(Step step) {
    int r = step.resource();
    if (step.operation() != Operation.STOP
        || decisionIndex.resources.get(r).handling().migration() == null) {
      return false;
    }
    List<Place> places = reported.places(r, step.name());
    return places.size() == 1
        && places.get(0).phase() == Phase.STARTED
        && decision.assigned(r, step.name()).stream().anyMatch(next -> next.node() != step.node());
  }

  /** Removes dependencies that follow from others, so that orders stay small. */
  private List<Integer> reduced(NavigableSet<Integer> after) {
    if (after.size() < 2) {
      return List.copyOf(after);
    }
    BitSet covered = new BitSet();
    List<Integer> kept = new ArrayList<>();
    for (int number : after.descendingSet()) {
      if (!covered.get(number)) {
        kept.add(number);
        cover(number, after.first(), covered);
      }
    }
    Collections.reverse(kept);
    return List.copyOf(kept);
  }

  /** Marks the direct and indirect dependencies of an action. */
  private void cover(int number, int lowest, BitSet covered) {
    Deque<Integer> open = new ArrayDeque<>();
    open.push(number);
    while (!open.isEmpty()) {
      for (int before : actions.get(open.pop()).after()) {
        if (before >= lowest && !covered.get(before)) {
          covered.set(before);
          open.push(before);
        }
      }
    }
  }

  /** Returns whether a step has to wait for the fencing of a node. */
  private boolean endsBefore(Unclean place, Step step) {
    var definition = decisionIndex.resources.get(step.resource());
    if (step.operation() == Operation.PROMOTE) {
      return place.promoted();
    }
    boolean same = place.name().equals(step.name()) || place.name().equals(definition.id());
    return step.operation() == Operation.START && !definition.isAnonymousClone() && same;
  }

  /** Returns the node of each resource; the nodes of an anonymous clone are joined. */
  private SortedMap<String, String> assignment() {
    // The order of the index leaves little to sort.
    Map<String, String> nodes =
        Maps.newLinkedHashMapWithExpectedSize(decisionIndex.resources.size());
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      Hold hold = reported.of(r).hold();
      if (hold != null && decisionIndex.resources.get(r).cloning() == null) {
        if (hold.node() >= 0) {
          nodes.merge(
              decisionIndex.reportName(r, decisionIndex.engineId(r)),
              decisionIndex.nodeName(hold.node()),
              AssignedNodes::joined);
        }
        continue;
      }
      for (Assigned place : decision.assigned(r)) {
        nodes.merge(place.name(), decisionIndex.nodeName(place.node()), AssignedNodes::joined);
      }
    }
    nodes.replaceAll((name, places) -> AssignedNodes.sorted(places));
    return ImmutableSortedMap.copyOf(nodes);
  }
}
