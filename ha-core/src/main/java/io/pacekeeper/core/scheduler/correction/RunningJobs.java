package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.Decision.Assigned;
import io.pacekeeper.core.scheduler.engine.RunWaits.Move;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.Pins.Placement;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Delays an optional move until the jobs that it would stop are between runs. Nodes do not report
 * each run, so the DC orders a job to stop only if the job is idle. If a run is under way, the node
 * refuses the stop and reports the run, and the move waits until the run has ended. A node with an
 * older version of Pacekeeper ignores the condition, and stops the job.
 *
 * <p>A move is optional if it only improves a score. To test that, the policy engine decides again
 * with infinite stickiness for the resources that would move. If the jobs then keep running, and no
 * fewer resources run than before, the move is optional. A move that a location constraint of
 * INFINITY demands is never delayed.
 */
final class RunningJobs {
  private RunningJobs() {}

  static SchedulingResult spare(SchedulingResult decided, Search search) {
    Set<Placement> idle = new HashSet<>();
    SchedulingResult result = putOff(decided, search, idle);
    Set<Step> whenIdle = new HashSet<>();
    for (Move move : result.decision().movesOfJobs()) {
      for (Step job : move.jobs()) {
        // A stop under way stays limited to an idle job, unless a recovery needs it now.
        if (idle.contains(Placement.endedBy(job, result.decisionIndex()))
            || (!move.recovers() && state(result, job).phase() == Phase.STOPPING)) {
          whenIdle.add(job);
        }
      }
    }
    whenIdle.retainAll(result.steps());
    return result.withWhenIdle(whenIdle);
  }

  /** Leaves out the moves that meet a known run, and adds the jobs of the others to a set. */
  private static SchedulingResult putOff(
      SchedulingResult decided, Search search, Set<Placement> idle) {
    List<Move> candidates =
        decided.decision().movesOfJobs().stream()
            .filter(move -> move.recovers() || move.jobs().stream().anyMatch(decided::isVoluntary))
            .filter(move -> followingScores(move, decided).findAny().isPresent())
            .toList();
    if (candidates.isEmpty()) {
      return decided;
    }
    SchedulingResult still = without(candidates, decided, search);
    Set<Placement> ended = still.ended(Step::ends);
    Set<String> lacking = still.runsLessThan(decided);
    List<Move> waiting = new ArrayList<>();
    for (Move move : candidates) {
      List<Placement> jobs =
          move.jobs().stream()
              .filter(decided::isVoluntary)
              .map(job -> Placement.endedBy(job, decided.decisionIndex()))
              .toList();
      // A failed resource restarts in place, although its jobs stop either way.
      if ((!move.recovers() && !Collections.disjoint(ended, jobs))
          || !meetsRequests(move, decided, still)
          || move.steps().stream()
              .anyMatch(step -> lacking.contains(InstanceName.resource(step.name())))) {
        continue; // The move cannot wait.
      }
      if (move.recovers() || move.jobs().stream().anyMatch(job -> state(decided, job).isInRun())) {
        waiting.add(move);
      } else {
        idle.addAll(jobs);
      }
    }
    if (waiting.isEmpty()) {
      return decided;
    }
    return waiting.size() == candidates.size() ? still : without(waiting, decided, search);
  }

  /** Returns the steps that take an instance from a node on which the instance could stay. */
  private static Stream<Step> followingScores(Move move, SchedulingResult decided) {
    return move.steps().stream().filter(step -> decided.moves(step) && !decided.hasToMove(step));
  }

  /** Returns whether each instance that has to move gets the same node in the trial. */
  private static boolean meetsRequests(
      Move move, SchedulingResult decided, SchedulingResult trial) {
    return move.steps().stream()
        .filter(step -> step.ends() && decided.runsWell(step) && decided.hasToMove(step))
        .allMatch(step -> assigned(decided, step).equals(assigned(trial, step)));
  }

  private static List<Assigned> assigned(SchedulingResult result, Step step) {
    return result.decision().assigned(step.resource(), step.name());
  }

  private static SchedulingResult without(
      List<Move> moves, SchedulingResult decided, Search search) {
    List<Step> endings = moves.stream().flatMap(move -> followingScores(move, decided)).toList();
    return search.trial(
        decided.decisionIndex(),
        decided.pins().keeping(endings, Pins.Reason.RUN, decided.decisionIndex()));
  }

  private static ResourceState state(SchedulingResult decided, Step job) {
    return decided.decisionIndex().nodes.get(job.node()).resource(job.name());
  }
}
