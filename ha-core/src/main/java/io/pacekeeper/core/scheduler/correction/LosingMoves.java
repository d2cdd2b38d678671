package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a voluntary step only if no fewer resources run afterwards. The engine stops a resource for
 * a move even if it cannot start on the new node, or leaves another resource without room there.
 */
final class LosingMoves {
  private LosingMoves() {}

  static SchedulingResult putOff(SchedulingResult decided, Search search) {
    List<Step> moving = decided.steps().stream().filter(decided::moves).toList();
    Set<Step> lost = moving.isEmpty() ? Set.of() : lost(decided);
    if (lost.isEmpty()) {
      return decided;
    }
    Set<Integer> causes = causes(decided, lost);
    List<Step> endings = moving.stream().filter(step -> causes.contains(step.resource())).toList();
    Pins pins = decided.pins().keeping(endings, Pins.Reason.LOSS, decided.decisionIndex());
    if (pins.equals(decided.pins())
        || decided.steps().stream()
            .filter(step -> step.ends() && causes.contains(step.resource()))
            .anyMatch(decided::hasToMove)) {
      return decided;
    }
    SchedulingResult kept = search.trial(decided.decisionIndex(), pins);
    return lost(kept).size() < lost.size() && kept.runsLessThan(decided).isEmpty() ? kept : decided;
  }

  /** Returns the stops of healthy instances that no start is sure to follow. */
  private static Set<Step> lost(SchedulingResult decided) {
    ListMultimap<Step, Step> next = ArrayListMultimap.create();
    Multiset<String> stopped = HashMultiset.create();
    for (Step step : decided.steps()) {
      step.after().forEach(first -> next.put(first, step));
      if (step.operation() == Operation.STOP && decided.runsWell(step)) {
        stopped.add(step.name());
      }
    }
    List<Step> starts =
        decided.steps().stream().filter(step -> step.operation() == Operation.START).toList();
    // A resource that is down now may fail to start.
    Set<Step> unsure =
        ConstraintGraph.reach(
            starts.stream()
                .filter(start -> !stopped.contains(start.name()))
                .flatMap(start -> next.get(start).stream())
                .toList(),
            step -> next.get(step).stream());
    Multiset<String> started = HashMultiset.create();
    starts.stream()
        .filter(start -> !unsure.contains(start))
        .forEach(start -> started.add(start.name()));
    return decided.steps().stream()
        .filter(step -> step.operation() == Operation.STOP && decided.isVoluntary(step))
        .filter(step ->
            FailedStarts.isWanted(decided.decisionIndex(), decided.reported(), step.resource()))
        .filter(step -> started.count(step.name()) < stopped.count(step.name()))
        .collect(Collectors.toSet());
  }

  /** Returns the resources of these stops, those that take their room, and all tied to either. */
  private static Set<Integer> causes(SchedulingResult decided, Set<Step> lost) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    Set<Integer> nodes = lost.stream().map(Step::node).collect(Collectors.toSet());
    boolean byRoom = decisionIndex.options.placement().countsCapacity();
    List<Integer> direct =
        decided.steps().stream()
            .filter(step ->
                lost.contains(step) || (byRoom && !step.ends() && nodes.contains(step.node())))
            .map(Step::resource)
            .toList();
    return decisionIndex.tiedTo(direct, r -> true);
  }
}
