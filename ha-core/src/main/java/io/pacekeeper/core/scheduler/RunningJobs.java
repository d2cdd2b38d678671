package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Decision.Step;
import io.pacekeeper.core.scheduler.Pins.Placement;
import io.pacekeeper.core.scheduler.RunWaits.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Has a move that only follows a score wait until its jobs are idle. Nodes do not report each run.
 * So such a stop is ordered for an idle job only, and a node that refuses it reports the run.
 */
final class RunningJobs {
  private RunningJobs() {}

  static SchedulingResult spare(SchedulingResult decided, Search search) {
    List<Move> candidates =
        decided.decision().movesOfJobs().stream()
            .filter(move -> move.jobs().stream().anyMatch(decided::isVoluntary))
            .filter(move -> move.steps().stream().anyMatch(decided::moves))
            .filter(
                move ->
                    move.steps().stream().noneMatch(step -> step.ends() && decided.hasToMove(step)))
            .toList();
    if (candidates.isEmpty()) {
      return decided;
    }
    SchedulingResult still = without(candidates, decided, search);
    Set<Placement> ended = still.ended(Step::ends);
    Set<String> lacking = still.runsLessThan(decided);
    List<Move> waiting = new ArrayList<>();
    Set<Placement> idle = new HashSet<>();
    for (Move move : candidates) {
      List<Placement> jobs =
          move.jobs().stream()
              .filter(decided::isVoluntary)
              .map(job -> Placement.endedBy(job, decided.decisionIndex()))
              .toList();
      if (!Collections.disjoint(ended, jobs)
          || move.steps().stream()
              .anyMatch(step -> lacking.contains(InstanceName.resource(step.name())))) {
        continue; // It cannot wait.
      }
      if (move.recovers() || move.jobs().stream().anyMatch(job -> isInRun(decided, job))) {
        waiting.add(move);
      } else {
        idle.addAll(jobs);
      }
    }
    SchedulingResult result =
        waiting.isEmpty()
            ? decided
            : waiting.size() == candidates.size() ? still : without(waiting, decided, search);
    return result.withWhenIdle(
        result.steps().stream()
            .filter(
                step ->
                    step.ends() && idle.contains(Placement.endedBy(step, result.decisionIndex())))
            .collect(Collectors.toSet()));
  }

  private static SchedulingResult without(
      List<Move> moves, SchedulingResult decided, Search search) {
    List<Step> endings =
        moves.stream().flatMap(move -> move.steps().stream()).filter(decided::moves).toList();
    return search.trial(
        decided.decisionIndex(),
        decided.pins().keeping(endings, Pins.Reason.RUN, decided.decisionIndex()));
  }

  private static boolean isInRun(SchedulingResult decided, Step job) {
    return decided.decisionIndex().nodes.get(job.node()).resource(job.name()).isInRun();
  }
}
