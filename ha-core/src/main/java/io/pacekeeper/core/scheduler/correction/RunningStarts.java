package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Delays a move that only improves a score while it would interrupt a start or promotion. */
final class RunningStarts {
  private RunningStarts() {}

  static SchedulingResult spare(SchedulingResult decided, Search search) {
    if (interrupting(decided).isEmpty()) {
      return decided;
    }
    ListMultimap<Integer, Step> steps = Multimaps.index(decided.steps(), Step::resource);
    List<Step> endings = new ArrayList<>();
    for (Set<Integer> tied : disturbed(decided, steps.keySet())) {
      List<Step> moves =
          tied.stream().flatMap(r -> steps.get(r).stream()).filter(decided::moves).toList();
      if (moves.stream().noneMatch(decided::hasToMove)) {
        endings.addAll(moves);
      }
    }
    if (endings.isEmpty()) {
      return decided;
    }
    DecisionIndex decisionIndex = decided.decisionIndex();
    SchedulingResult kept =
        search.trial(
            decisionIndex, decided.pins().keeping(endings, Pins.Reason.START, decisionIndex));
    boolean helps = interrupting(kept).size() < interrupting(decided).size();
    boolean endsNothingElse = decided.ended(Step::ends).containsAll(kept.ended(Step::ends));
    return helps && endsNothingElse && kept.runsLessThan(decided).isEmpty() ? kept : decided;
  }

  /** Returns the sets of resources that move together, and of which one would be interrupted. */
  private static List<Set<Integer>> disturbed(SchedulingResult decided, Set<Integer> changing) {
    List<Set<Integer>> sets = new ArrayList<>();
    Set<Integer> seen = new HashSet<>();
    for (Step step : interrupting(decided)) {
      if (!seen.contains(step.resource())) {
        Set<Integer> tied =
            decided.decisionIndex().tiedTo(List.of(step.resource()), changing::contains);
        seen.addAll(tied);
        sets.add(tied);
      }
    }
    return sets;
  }

  private static List<Step> interrupting(SchedulingResult decided) {
    return decided.steps().stream()
        .filter(step ->
            decided.isVoluntary(step)
                && isUnderWay(decided.decisionIndex().nodes.get(step.node()).resource(step.name())))
        .toList();
  }

  private static boolean isUnderWay(ResourceState state) {
    return !state.waitsToBegin()
        && (state.phase() == Phase.STARTING || state.promotion().stage() == Stage.PROMOTING);
  }
}
