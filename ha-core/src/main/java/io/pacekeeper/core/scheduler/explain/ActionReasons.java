package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.PlacementStrategy;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.Decision.Assigned;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.NodeStatus.Obstacle;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Lock;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Explains each action of a transition in a few words. */
public final class ActionReasons {
  /** The reason for stopping a disabled resource. */
  static final String STOPPED = "target-role is Stopped";

  private static final String RESTART = "restart";

  private final DecisionIndex decisionIndex;
  private final NodeStatus nodes;
  private final ReportedResources reported;
  private final Decision decision;
  private final Supplier<ExplainedDecision> explanation;
  private final ScoreWords scoreWords;
  private @Nullable ExplainedDecision explained;

  /** The reasons of the stops that no start follows; null until one is needed. */
  private @Nullable Map<Step, String> notRestarted;

  /**
   * Explains a decision.
   *
   * @param explanation decides the same again with recorded reasons; it is called at most once, and
   *     only if a node is unsuitable for a reason of the resource
   */
  public ActionReasons(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Decision decision,
      Supplier<ExplainedDecision> explanation,
      ScoreWords scoreWords) {
    this.decisionIndex = decisionIndex;
    this.nodes = nodes;
    this.reported = reported;
    this.decision = decision;
    this.explanation = explanation;
    this.scoreWords = scoreWords;
  }

  DecisionIndex decisionIndex() {
    return decisionIndex;
  }

  /** Returns the next retry of a resource that no node could start, or null. */
  @Nullable Instant nextAttempt(int r) {
    return FailedStarts.nextAttempt(decisionIndex, reported, nodes, decision, r);
  }

  ReportedResources reported() {
    return reported;
  }

  Decision decision() {
    return decision;
  }

  /** Returns the reason for a step. */
  public String of(Step step) {
    return cause(step).words();
  }

  Cause cause(Step step) {
    return switch (step.operation()) {
      case START -> start(step);
      case STOP -> stop(step);
      case PROMOTE -> new Cause(promote(step));
      case DEMOTE -> new Cause(demote(step));
      case MONITOR -> new Cause("");
    };
  }

  private Cause start(Step step) {
    int r = step.resource();
    ResourceStatus status = reported.of(r);
    for (Place place : reported.places(r, step.name())) {
      if (isMoved(r, place, step)) {
        return stopped(r, place, step.node(), step.cause());
      }
    }
    if (decisionIndex.resources.get(r).isAnonymousClone() || status.unclean().isEmpty()) {
      return new Cause(OrderedAction.INACTIVE);
    }
    return new Cause(decisionIndex.nodeName(status.unclean().get(0).node()) + " is unclean");
  }

  /** Returns whether the active instance moves to where this start is. */
  private boolean isMoved(int r, Place place, Step start) {
    return place.name().equals(start.name())
        && (!decisionIndex.resources.get(r).isAnonymousClone() || place.node() == start.node());
  }

  private Cause stop(Step step) {
    int r = step.resource();
    Place place = reported.place(r, step.name(), step.node());
    if (place == null) {
      return new Cause(OrderedAction.INACTIVE);
    }
    Cause reason = stopped(r, place, target(r, place), step.cause());
    return reason.words().equals(RESTART) ? new Cause(withoutStart(step)) : reason;
  }

  /**
   * Returns why a resource stops although it keeps its node. The stop is a restart only if a start
   * follows; otherwise a dependency is missing.
   */
  private String withoutStart(Step stop) {
    Map<Step, String> known = notRestarted;
    if (known == null) {
      known = findNotRestarted();
      notRestarted = known;
    }
    return known.getOrDefault(stop, RESTART);
  }

  private Map<Step, String> findNotRestarted() {
    Set<List<?>> started = new HashSet<>();
    Map<Step, Step> awaitedBy = new HashMap<>();
    for (Step step : decision.steps()) {
      if (step.operation() == Operation.START) {
        started.add(List.of(step.name(), step.node()));
      } else if (step.operation() == Operation.STOP || step.operation() == Operation.DEMOTE) {
        step.after().stream()
            .filter(first -> first.resource() != step.resource())
            .forEach(first -> awaitedBy.putIfAbsent(first, step));
      }
    }
    Map<Step, String> reasons = new HashMap<>();
    for (Step step : decision.steps()) {
      if (step.operation() == Operation.STOP
          && !started.contains(List.of(step.name(), step.node()))) {
        Step needed = awaitedBy.get(step);
        reasons.put(
            step,
            needed == null
                ? "it waits for what it starts after"
                : "it needs %s, which is to %s"
                    .formatted(
                        needed.name(),
                        needed.operation() == Operation.STOP ? "stop" : "be demoted"));
      }
    }
    return reasons;
  }

  private int target(int r, Place place) {
    boolean alike = decisionIndex.resources.get(r).isAnonymousClone();
    for (Assigned assigned : decision.assigned(r, place.name())) {
      if (!alike || assigned.node() == place.node()) {
        return assigned.node();
      }
    }
    return DecisionIndex.NOWHERE;
  }

  private Cause stopped(int r, Place place, int target, @Nullable String cause) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    int active = reported.places(r, place.name()).size();
    if (active > 1 && !definition.isAnonymousClone()) {
      return new Cause("active on " + active + " nodes");
    }
    Cause reason = toStop(r, place, target);
    if (reason == null) {
      reason = new Cause(cause == null ? RESTART : decisionIndex.inNamesOfUser(cause));
    }
    return reason;
  }

  /** Returns why a resource has to stop on a node, or null if another resource is the cause. */
  private @Nullable Cause toStop(int r, Place place, int target) {
    if (target == DecisionIndex.NOWHERE) {
      return forNowhere(r, place.name(), place.node());
    }
    if (place.phase() == Phase.FAILED) {
      boolean outdated = decisionIndex.nodes.get(place.node()).resource(place.name()).outdated();
      String failure = outdated ? "new parameters" : ReportedResources.describe(place.failure());
      return new Cause(
          target == place.node()
              ? failure
              : failure + ", and " + toMove(r, place.name(), place.node(), target).words());
    }
    if (target != place.node()) {
      return toMove(r, place.name(), place.node(), target);
    }
    return place.phase() == Phase.STOPPING ? new Cause(RESTART) : null;
  }

  private String promote(Step step) {
    Place place = reported.place(step.resource(), step.name(), step.node());
    Integer score = place == null ? null : place.promotion().score();
    return "to be promoted" + (score == null ? "" : ", with promotion score " + score);
  }

  private String demote(Step step) {
    int r = step.resource();
    for (Assigned assigned : decision.assigned(r)) {
      Place other = reported.place(r, assigned.name(), assigned.node());
      boolean isPromoted = other != null && other.promotion().stage() == Stage.PROMOTED;
      boolean here = assigned.name().equals(step.name()) && assigned.node() == step.node();
      if (assigned.promoted() && !here && !isPromoted) {
        return decisionIndex.nodeName(assigned.node()) + " is to be promoted";
      }
    }
    if (decisionIndex.resources.get(r).targetRole() == TargetRole.UNPROMOTED) {
      return "target-role is Unpromoted";
    }
    for (TicketConstraint needed : decisionIndex.resources.get(r).constraints().tickets()) {
      if (decisionIndex.tickets.get(needed.ticket()) != TicketStatus.GRANTED) {
        return without(needed.ticket());
      }
    }
    Place place = reported.place(r, step.name(), step.node());
    return place == null
        ? "not to be promoted"
        : stopped(r, place, target(r, place), step.cause()).words();
  }

  /** Returns why a resource was assigned to no node. */
  Cause forNowhere(int r, String name) {
    return forNowhere(r, name, DecisionIndex.NOWHERE);
  }

  private Cause forNowhere(int r, String name, int current) {
    return !decisionIndex.isOrphan(r)
            && decisionIndex.resources.get(r).targetRole() == TargetRole.STOPPED
        ? new Cause(Cause.Kind.DISABLED, STOPPED, null)
        : new Cause(whyNowhere(r, name, current));
  }

  private String whyNowhere(int r, String name, int current) {
    if (decisionIndex.isOrphan(r)) {
      return decisionIndex.resource(decisionIndex.resources.get(r).id()) >= 0
          ? "the instance is not configured any more"
          : "no application declares it";
    }

    if (decisionIndex.options.stopAllResources()) {
      return "stop-all-resources is on";
    }
    if (decisionIndex.shards.stopped().contains(name)) {
      return "a restart was requested";
    }
    NodeFailures stopped = reported.stopped(r, name);
    if (stopped != null) {
      return "on-fail=stop after "
          + ReportedResources.describe(stopped.failure())
          + " on "
          + decisionIndex.nodeName(stopped.node());
    }
    String ticket = Tickets.missing(decisionIndex.resources.get(r), decisionIndex.tickets);
    if (ticket != null) {
      return without(ticket);
    }
    if (current == DecisionIndex.NOWHERE && decisionIndex.lackOfMembers != null) {
      return decisionIndex.lackOfMembers;
    }
    Lock lock = reported.of(r).lock();
    if (lock != null) {
      return "shutdown-lock keeps it for " + decisionIndex.nodeName(lock.node());
    }
    if (current != DecisionIndex.NOWHERE && isKept(r, current)) {
      return decisionIndex.nodeName(current) + " is leaving, and shutdown-lock keeps it there";
    }
    if (current == DecisionIndex.NOWHERE) {
      return "no node can run it";
    }
    int others = decision.assigned(r).size();
    if (decisionIndex.resources.get(r).isAnonymousClone() && others > 0) {
      // All other members of a group have to follow the first one.
      List<Integer> group = decisionIndex.groupOf(r);
      return effectiveScore(group == null ? r : group.get(0), current) < 0
          ? whyNot(r, name, current)
          : "other nodes are preferred for the %s instances".formatted(others);
    }
    return whyNot(r, name, current) + ", and no other node can run it";
  }

  private String without(String ticket) {
    return "the ticket "
        + ticket
        + (decisionIndex.tickets.get(ticket) == TicketStatus.STANDBY
            ? " is in standby"
            : " is not granted");
  }

  private boolean isKept(int r, int node) {
    return decisionIndex.options.transition().shutdownLock()
        && decisionIndex.nodes.get(node).leaving()
        && decisionIndex.resources.get(r).cloning() == null;
  }

  private Cause toMove(int r, String name, int current, int target) {
    if (decisionIndex.resources.get(r).isSharded()) {
      // The members of a group follow the first one.
      List<Integer> group = decisionIndex.groupOf(r);
      int first = group == null ? r : group.get(0);
      return toMoveShard(first, decisionIndex.engineName(first, name), current, target);
    }
    if (effectiveScore(r, current) < 0) {
      return new Cause(whyNot(r, name, current));
    }
    if (decision.score(r, target) > decision.score(r, current)) {
      return higherScore(target);
    }
    return new Cause(
        decisionIndex.nodeName(target)
            + (decisionIndex.options.placement().strategy() == PlacementStrategy.BALANCED
                ? " has more capacity left"
                : " has fewer resources"));
  }

  private Cause toMoveShard(int r, String name, int current, int target) {
    if (!nodes.isAvailable(current) || decision.score(name, current) < 0) {
      return new Cause(whyNot(r, name, current));
    }
    return decision.score(name, target) >= Score.INFINITY
        ? higherScore(target)
        : new Cause(decisionIndex.nodeName(target) + " has fewer shards");
  }

  private Cause higherScore(int node) {
    return new Cause(Cause.Kind.HIGHER_SCORE, scoreWords.of(decisionIndex.nodeName(node)), null);
  }

  private String whyNot(int r, String name, int node) {
    Obstacle obstacle = nodes.obstacle(node);
    if (obstacle != null) {
      return decisionIndex.nodeName(node) + " is " + obstacle.state();
    }
    if (explained == null) {
      explained = explanation.get();
    }
    return decisionIndex.nodeName(node)
        + " "
        + explained.cases(r, name).whyNot(decisionIndex.nodeName(node));
  }

  /** Returns the score of a node for a resource; -INFINITY if the node takes no resources. */
  private int effectiveScore(int resource, int node) {
    return nodes.isAvailable(node) ? decision.score(resource, node) : -Score.INFINITY;
  }
}
