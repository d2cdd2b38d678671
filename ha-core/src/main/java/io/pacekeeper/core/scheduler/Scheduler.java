package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Inspection.Held;
import io.pacekeeper.core.scheduler.Inspection.Withheld;
import io.pacekeeper.core.scheduler.correction.GivenUpResources;
import io.pacekeeper.core.scheduler.correction.PrimaryChoice;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.explain.ActionReasons;
import io.pacekeeper.core.scheduler.explain.CodeObstacles;
import io.pacekeeper.core.scheduler.explain.ExplainedDecision;
import io.pacekeeper.core.scheduler.explain.Explanations;
import io.pacekeeper.core.scheduler.explain.ScoreWords;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides which resource runs where, and which actions that takes, from the cluster information
 * base and the time alone. Equal inputs give identical decisions.
 *
 * <p>The semantics are Pacemaker's. These differences are deliberate, because a lease replaces the
 * fencing device and services live in the JVM:
 *
 * <ul>
 *   <li>An unclean node is always fenced; nothing is unmanaged for lack of a device. Resources that
 *       could be active there start elsewhere only afterwards, whatever their {@code requires}, so
 *       that nothing runs twice. Others do not wait. Failures on an unclean node do not count.
 *   <li>A resource that is active on an online node and possibly on an unclean one stays: fencing
 *       ends the second activation.
 *   <li>Nothing is probed. A resource that is {@code UNKNOWN}, or that a pending node could be
 *       running, is left alone everywhere until its state is known.
 *   <li>A start under way keeps its node and is not ordered again. A stop is ordered until it is
 *       done.
 *   <li>A failed resource is stopped even if the failure has expired. Ignoring one node's failures
 *       does not ignore another's.
 *   <li>A failed monitor with {@code on-fail=fence} restarts the resource. After a failed stop, the
 *       node halts itself.
 *   <li>A resource runs only on nodes that have code for it; a cloned group needs the code of all
 *       members.
 *   <li>A Java service that no node could start is tried again when its nodes say so.
 *   <li>A resource that its application has released moves, if another node can run it.
 *   <li>If a Java primary fails, only the best replica is promoted, and only if that replica is
 *       stable or has not been tried yet.
 *   <li>A resource that is stopped for a restart keeps its stickiness.
 *   <li>A clone instance that cannot start does not restart the clone's dependents.
 *   <li>A promoted instance that an order restarts is promoted again by the same decision.
 *   <li>Shards are spread by their count, and each stops, starts and fails by itself.
 *   <li>A live cluster comes to rest: a resource stays if a move or restart would only lead back to
 *       its node. Stopped resources still start.
 * </ul>
 */
public final class Scheduler {
  private Scheduler() {}

  /** Returns the actions to carry out. */
  public static Transition schedule(Cib cib, Instant now) {
    Search search = new Search(now, false);
    return transition(cib, search.decide(cib), search, now, ScoreWords.PRESENT);
  }

  /** Schedules without the guard against endless moves, to measure the guard's cost. */
  public static Transition scheduleUnguarded(Cib cib, Instant now) {
    Search search = new Search(now, false);
    return transition(cib, search.decideUnguarded(cib), search, now, ScoreWords.PRESENT);
  }

  /** Returns the transition, the scores, and what is left undone and why. */
  public static Inspection inspect(Cib cib, Instant now) {
    Search search = new Search(now, true);
    SchedulingResult decided = search.decide(cib);
    return inspection(decided, transition(cib, decided, search, now, ScoreWords.PRESENT));
  }

  /** Returns the resources that the cluster leaves alone, by name. That needs no decision. */
  public static SortedMap<String, Held> held(Cib cib, Instant now) {
    DecisionIndex index = DecisionIndex.of(cib);
    return held(index, ReportedResources.of(index, now, Pins.of(cib.restless())));
  }

  private static SortedMap<String, Held> held(
      DecisionIndex decisionIndex, ReportedResources reported) {
    SortedMap<String, Held> held = new TreeMap<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      Hold hold = reported.of(r).hold();
      if (hold != null) {
        held.put(
            decisionIndex.reportName(r, decisionIndex.engineId(r)),
            new Held(hold.reason(), hold.unsure()));
      }
    }
    return held;
  }

  static Inspection inspection(SchedulingResult decided, Transition transition) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    Decision decision = decided.decision();
    Set<Step> begun = decided.steps();
    List<Withheld> withheld = new ArrayList<>();
    for (Step step : decision.steps()) {
      if (!begun.contains(step)) {
        withheld.add(
            new Withheld(step.operation(), step.name(), decisionIndex.nodeName(step.node())));
      }
    }
    return new Inspection(
        transition, held(decisionIndex, decided.reported()), withheld, decision.scores());
  }

  /**
   * Returns why a resource is where it is.
   *
   * @throws IllegalArgumentException if there is no such resource
   */
  public static Explanation explain(Cib cib, String resource, Instant now) {
    return explain(cib, resource, now, List.of());
  }

  /**
   * Returns why a resource is where it is.
   *
   * @param directives the location constraints that administrators made, to call them by their ids
   * @throws IllegalArgumentException if there is no such resource
   */
  public static Explanation explain(
      Cib cib, String resource, Instant now, List<ResourceLocation> directives) {
    return explainAll(cib, now, directives, CodeObstacles.NONE).of(resource).toExplanation();
  }

  /**
   * Decides once, for the explanations of any number of resources.
   *
   * @param directives the location constraints that administrators made, to call them by their ids
   */
  @SuppressWarnings("ReferenceEquality") // A correction returns the same object if it is content.
  public static Explanations explainAll(
      Cib cib, Instant now, List<ResourceLocation> directives, CodeObstacles obstacles) {
    DecisionIndex index = DecisionIndex.of(cib);
    ReportedResources reported = ReportedResources.of(index, now, Pins.of(cib.restless()));
    NodeStatus nodes = NodeStatus.of(index, reported);
    ExplainedDecision explained =
        ExplainedDecision.of(index, nodes, reported, now, directives, obstacles);
    SchedulingResult first = Search.result(index, reported, nodes, explained.decision());
    SchedulingResult last = new Search(now, false).correct(first);
    if (last != first) {
      List<ResourceLocation> named = new ArrayList<>(directives);
      named.addAll(addedBans(cib, last));
      explained =
          ExplainedDecision.of(
              last.decisionIndex(), last.nodes(), last.reported(), now, named, obstacles);
    }
    return new Explanations(last, explained, obstacles, now);
  }

  /** Returns the bans of the corrections. The first of two equal bans names the reason. */
  private static List<ResourceLocation> addedBans(Cib cib, SchedulingResult decided) {
    List<ResourceLocation> bans = new ArrayList<>(GivenUpResources.kept(cib, decided));
    bans.addAll(PrimaryChoice.added(cib, decided));
    return bans;
  }

  static Transition transition(
      Cib cib, SchedulingResult decided, Search search, Instant now, ScoreWords words) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    NodeStatus nodes = decided.nodes();
    ReportedResources reported = decided.reported();
    Supplier<ExplainedDecision> explained =
        () ->
            ExplainedDecision.ofMoves(decisionIndex, nodes, reported, now, addedBans(cib, decided));
    return TransitionBuilder.of(
        decided,
        new ActionReasons(decisionIndex, nodes, reported, decided.decision(), explained, words),
        search);
  }
}
