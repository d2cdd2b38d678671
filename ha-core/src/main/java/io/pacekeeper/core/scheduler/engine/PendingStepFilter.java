package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.Lists;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Colocation;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Certainty;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds back steps that depend on an action that is still running, or whose outcome is unknown. The
 * policy engine counts a starting resource as started and an instance that is being promoted as
 * promoted, so that they stay where they are and are not ordered again. The steps after them must
 * still wait. The filter also prevents too many promotions while the state of some instances is
 * unknown.
 */
public final class PendingStepFilter {
  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final Decision decision;

  /** The nodes on which a resource is to be started. */
  private final Map<Integer, Set<Integer>> starts = new HashMap<>();

  /** The number of instances to stop. */
  private final Map<Integer, Integer> stops = new HashMap<>();

  /** The number of instances to promote. */
  private final Map<Integer, Integer> promotions = new HashMap<>();

  public PendingStepFilter(
      DecisionIndex decisionIndex, ReportedResources reported, Decision decision) {
    this.decision = decision;
    this.decisionIndex = decisionIndex;
    this.reported = reported;
  }

  /** Returns the steps of a decision that may begin, with those that follow them. */
  public Set<Step> begun() {
    for (Step step : decision.steps()) {
      if (step.operation() == Operation.PROMOTE) {
        promotions.merge(step.resource(), 1, Integer::sum);
      } else if (step.operation() == Operation.STOP) {
        stops.merge(step.resource(), 1, Integer::sum);
      } else if (step.operation() == Operation.START) {
        starts.computeIfAbsent(step.resource(), r -> new HashSet<>()).add(step.node());
      }
    }
    Set<Step> free = new HashSet<>();
    List<Step> reachable = StepOrder.reachable(decision.steps());
    for (Step step : reachable) {
      if (free.containsAll(step.after()) && !waits(step)) {
        free.add(step);
      }
    }
    if (reachable.size() < decision.steps().size()) {
      Set<Step> stuck = new HashSet<>(decision.steps());
      reachable.forEach(stuck::remove);
      leaveAlone(stuck, decision.steps());
      free.removeAll(stuck);
    }
    return free;
  }

  /**
   * Extends the steps that can never begin by each stop or demotion whose start or promotion is
   * stuck, and by all later steps.
   */
  private void leaveAlone(Set<Step> stuck, List<Step> steps) {
    boolean more = !stuck.isEmpty();
    while (more) {
      more = false;
      for (Step step : steps) {
        if (!stuck.contains(step)
            && (!Collections.disjoint(step.after(), stuck) || isForNothing(step, stuck))) {
          more |= stuck.add(step);
        }
      }
    }
  }

  private boolean isForNothing(Step step, Set<Step> stuck) {

    boolean alike = decisionIndex.resources.get(step.resource()).isAnonymousClone();
    return step.ends()
        && stuck.stream()
            .anyMatch(other ->
                other.name().equals(step.name()) && (!alike || other.node() == step.node()));
  }

  private boolean waits(Step step) {
    int r = step.resource();
    if (decisionIndex.graph.isTied(decisionIndex.graphId(r))
        && (waitsForOrder(step) || meetsFormerPrimary(step) || reliesOnGuess(step))) {
      return true;
    }
    Place own = reported.place(r, step.name(), step.node());
    if ((own != null && isUnsure(r, own)) || reported.blocked().holds(step, own)) {
      return true;
    }
    return switch (step.operation()) {
      case DEMOTE -> isAgentPromoting(r);
      case PROMOTE ->
          !isStartedBefore(step, own)
              || new PromotionQuorum(decisionIndex, reported).holds(r, step.node())
              || isAgentPromoting(r)
              || isOnePromotionTooMany(step)
              || waitsForMember(step);
      case START ->
          decisionIndex.lackOfMembers != null
              || startWaits(r, step.node())
              || (decisionIndex.resources.get(r).isGloballyUnique() && waitsForMember(step));
      default -> false;
    };
  }

  /** Agents hold elections during a promotion, so their scores are complete only afterwards. */
  private boolean isAgentPromoting(int r) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    return definition.agent() != null
        && decisionIndex.nodes.stream()
            .filter(node -> node.membership() == Membership.ONLINE)
            .flatMap(node -> node.instances(definition.id()))
            .anyMatch(state ->
                state.phase() == Phase.STARTED
                    && state.promotion().stage() == Stage.PROMOTING
                    && !state.waitsToBegin());
  }

  /** Returns whether a step would join a role that it avoids, and that has not ended yet. */
  private boolean meetsFormerPrimary(Step step) {
    String id = decisionIndex.graphId(step.resource());
    Act act = new Act(id, step.operation());
    return decisionIndex
        .graph
        .ties(id, Colocation.class)
        .filter(edge -> edge.source().basic().score() <= -Score.INFINITY)
        .filter(edge -> edge.first().equals(act) || edge.then().equals(act))
        .map(edge -> edge.first().equals(act) ? edge.then() : edge.first())
        .filter(Act::promotes)
        .anyMatch(role -> staysPromoted(decisionIndex.resource(role.resource()), step));
  }

  /** The engine orders nothing after a failed demotion, or after that of a half-demoted group. */
  private boolean staysPromoted(int r, Step step) {
    boolean startsBesideGroup =
        decisionIndex.groupOf(r) != null && step.operation() == Operation.START;
    return reported.of(r).active().stream()
        .filter(place -> place.node() == step.node() && place.isPromoted())
        .anyMatch(place ->
            place.hasFailedToDemote()
                || (startsBesideGroup
                    && !ends(place, step, Operation.DEMOTE)
                    && !decision
                        .assigned(r)
                        .contains(new Decision.Assigned(place.name(), place.node(), true))));
  }

  /** A supposed instance keeps its colocated resources running, but lets none start beside it. */
  private boolean reliesOnGuess(Step step) {
    Act act = new Act(decisionIndex.graphId(step.resource()), step.operation());
    return decisionIndex
        .graph
        .ties(act.resource(), Colocation.class)
        .filter(edge -> edge.needed() && edge.then().equals(act))
        .map(edge -> decisionIndex.resource(edge.first().resource()))
        .flatMap(with -> reported.supposed().instances(with).stream())
        .anyMatch(place -> place.node() == step.node());
  }

  private boolean waitsForOrder(Step step) {
    ConstraintGraph graph = decisionIndex.graph;
    Act act = new Act(decisionIndex.graphId(step.resource()), step.operation());
    // The members of a group wait instance by instance, see startWaits.
    return graph.waitsOf(act).anyMatch(wait -> wait.origin() != Origin.GROUP && isOpen(wait, step))
        || graph.turnsOf(act.resource()).anyMatch(wait -> isOthersTurn(wait, act));
  }

  /**
   * An extended order serializes the two actions that it names, and any other order all actions.
   */
  private boolean isOthersTurn(Wait wait, Act own) {
    if (wait.isExtended()) {
      return wait.first().equals(own) && hasBegun(wait.then().action(), wait.then().resource());
    }
    ResourceStatus other = reported.of(decisionIndex.resource(wait.other(own.resource())));
    return other.isUnsure() || other.active().stream().anyMatch(PendingStepFilter::isUnderWay);
  }

  /** Returns whether an action of a resource is, or may be, under way. */
  private boolean hasBegun(Operation action, String id) {
    return decisionIndex.nodes.stream()
        .filter(node -> node.membership() == Membership.ONLINE)
        .flatMap(node -> node.instances(id))
        .filter(state -> !state.isUnprobed() && state.failedProbe() == null)
        .anyMatch(state ->
            switch (action) {
              case START -> state.phase() == Phase.STARTING || state.phase() == Phase.UNKNOWN;
              case STOP -> state.phase() == Phase.STOPPING;
              case PROMOTE ->
                  state.promotion().stage() == Stage.PROMOTING
                      || state.promotion().stage() == Stage.UNKNOWN;
              case DEMOTE -> state.promotion().stage() == Stage.DEMOTING;
              case MONITOR -> false;
            });
  }

  /** Returns whether the action that an order puts first is still to come. */
  private boolean isOpen(Wait wait, Step step) {
    int first = decisionIndex.resource(wait.first().resource());
    if (!wait.first().activates()) {
      // On a live node, each decision has this action as a step until it is done. There is no such
      // step on a lost node, or after a failed demotion.
      ResourceStatus status = reported.of(first);
      return ActionOrder.activates(step.operation())
          && (status.isUnsure()
              || status.active().stream().anyMatch(Place::hasFailedToDemote)
              || status.unclean().stream()
                  .anyMatch(place -> wait.first().action() == Operation.STOP || place.promoted()));
    }
    Role role = wait.first().action() == Operation.PROMOTE ? Role.PROMOTED : Role.STARTED;
    ClonePolicy cloning = decisionIndex.resources.get(step.resource()).cloning();
    boolean here = cloning != null && cloning.interleave();
    if (!ActionOrder.activates(step.operation())) {
      // A stop waits only for a running operation, because that has a timeout.
      return reported.of(first).active().stream()
          .anyMatch(place ->
              (!here || place.node() == step.node())
                  && (role == Role.PROMOTED
                      ? place.promotion().stage() == Stage.PROMOTING
                      : place.phase() == Phase.STARTING));
    }
    return wait.failsWithout(act -> {
      int one = decisionIndex.resource(act.resource());
      if (!wait.needed() && isBlockedEverywhere(reported.of(one))) {
        return false;
      }
      return isAwaited(one, role, here, step.node()) || (wait.needed() && isMissing(one, role));
    });
  }

  /**
   * Returns whether an earlier member of the same instance of a cloned group lacks the start or
   * promotion that this step needs, and gets none before this step.
   */
  private boolean waitsForMember(Step step) {
    List<Integer> group = decisionIndex.groupOf(step.resource());
    if (group == null) {
      return false;
    }
    for (int member : Lists.reverse(group.subList(0, group.indexOf(step.resource())))) {
      String name = decisionIndex.engineName(member, step.name());
      Place place = reported.place(member, name, step.node());
      boolean done =
          place != null
              && isStarted(member, place)
              && (step.operation() == Operation.START
                  || (!place.isFailed() && place.promotion().stage() == Stage.PROMOTED));
      if (!done) {
        // That member's step was already checked against the members before it.
        return !follows(step, step.operation(), name, step.node());
      }
    }
    return false;
  }

  /**
   * Returns whether an instance is started before it is promoted. The engine also promotes an
   * instance whose start has to wait for another resource.
   */
  private static boolean isStartedBefore(Step promotion, @Nullable Place own) {
    return own == null
        ? follows(promotion, Operation.START, promotion.name(), promotion.node())
        : !own.isStarting();
  }

  /** Returns whether a resource is left alone until its node has reported its state. */
  private boolean isUnsure(int r, Place place) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    boolean alike = definition.isAnonymousClone() && !definition.isPromotable();
    return !alike && place.certainty() != Certainty.KNOWN;
  }

  /** Returns whether this promotion could exceed the allowed number. */
  private boolean isOnePromotionTooMany(Step promotion) {
    ClonePolicy cloning = decisionIndex.resources.get(promotion.resource()).cloning();
    PromotionPolicy policy = cloning == null ? null : cloning.promotion();
    int most = policy == null ? 0 : policy.max();
    long remain =
        reported.of(promotion.resource()).active().stream()
            .filter(Place::isPossiblyPromoted)
            .filter(place -> !ends(place, promotion, Operation.DEMOTE))
            .filter(place -> !ends(place, promotion, Operation.STOP))
            .count();
    return remain
            + promotedOrphans(promotion.resource())
            + promotions.getOrDefault(promotion.resource(), 0)
        > most;
  }

  /** Counts promoted instances beyond the clone's size, which the engine sees as orphans. */
  private long promotedOrphans(int r) {
    return decisionIndex.orphansOf(r).stream()
        .flatMap(name -> decisionIndex.nodes.stream().map(node -> node.resource(name)))
        .filter(ResourceState::isPossiblyPromoted)
        .count();
  }

  private static boolean ends(Place place, Step step, Operation operation) {
    return follows(step, operation, place.name(), place.node());
  }

  /** Returns whether a step comes after this operation of an instance on a node. */
  private static boolean follows(Step step, Operation operation, String name, int node) {
    Set<Step> seen = new HashSet<>();
    Deque<Step> open = new ArrayDeque<>(List.of(step));
    while (!open.isEmpty()) {
      Set<Step> earlier = open.pop().after();
      for (Step before : earlier) {
        if (before.operation() == operation
            && before.node() == node
            && before.name().equals(name)) {
          return true;
        }
      }
      earlier.stream().filter(seen::add).forEach(open::add);
    }
    return false;
  }

  private static boolean isBlockedEverywhere(ResourceStatus status) {
    return !status.isUnsure()
        && status.active().stream().allMatch(place -> place.phase() == Phase.BLOCKED);
  }

  private static boolean isUnderWay(Place place) {
    Stage stage = place.promotion().stage();
    return place.isStarting()
        || place.phase() == Phase.STOPPING
        || (stage != Stage.UNPROMOTED && stage != Stage.PROMOTED);
  }

  /**
   * Returns whether an instance is started and stays so. The engine counts an unmanaged instance as
   * started, even if it is stopping or has failed to start or stop. A pending node's state dates
   * from before the node was lost.
   */
  private boolean isStarted(int r, Place place) {
    Failure failure = place.failure();
    boolean failed =
        place.phase() == Phase.FAILED && failure != null && failure.operation() == Operation.START;
    NodeState node = decisionIndex.nodes.get(place.node());
    boolean leftAlone = node.maintenance() || reported.of(r).hold() != null;
    boolean ending =
        place.phase() == Phase.BLOCKED || (place.phase() == Phase.STOPPING && leftAlone);
    return !place.isStarting() && !failed && !ending && node.membership() != Membership.PENDING;
  }

  private boolean startWaits(int r, int node) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    List<Integer> group = decisionIndex.groupOf(r);
    if (group != null) {
      for (int member : group.subList(0, group.indexOf(r))) {
        // A shard waits only for the members with its own number.
        if ((!definition.isSharded()
                && (isAwaited(member, Role.STARTED, true, node) || isMissing(member, node)))
            || isBanned(member, node)) {
          return true;
        }
      }
    }
    ClonePolicy cloning = definition.cloning();
    return cloning != null && cloning.ordered() && isAwaited(r, Role.STARTED, false, node);
  }

  /**
   * Returns whether a member of a group is banned from a node. If the member is unmanaged there,
   * the engine starts the later members beside it, although the ban may be that of the whole group.
   */
  private boolean isBanned(int member, int node) {
    return decisionIndex.resources.get(member).locations().stream()
        .filter(one -> one.score() == -Score.INFINITY && one.role() != Role.PROMOTED)
        .anyMatch(one -> decisionIndex.matching(one).get(node));
  }

  /**
   * Returns whether a member of a group neither runs nor is to be started (for a cloned group: on
   * this node). Like Pacemaker, the engine starts the next member even if a colocation blocks this
   * member's start.
   */
  private boolean isMissing(int member, int node) {
    if (decisionIndex.resources.get(member).cloning() == null) {
      return isMissing(member, Role.STARTED);
    }
    return !starts.getOrDefault(member, Set.of()).contains(node)
        && reported.of(member).active().stream().noneMatch(place -> place.node() == node);
  }

  /**
   * Returns whether no instance of a resource keeps this role or is to get it. Like Pacemaker, the
   * engine starts dependents even if only some members of a group can start, or if an instance
   * could still be promoted on a lost node.
   */
  private boolean isMissing(int first, Role role) {
    return role == Role.PROMOTED
        ? !promotions.containsKey(first)
            && reported.of(first).active().stream().noneMatch(Place::isPromoted)
        : !starts.containsKey(first)
            && reported.of(first).active().size() <= stops.getOrDefault(first, 0);
  }

  /**
   * Returns whether a resource's start or promotion is unfinished.
   *
   * @param here whether only the instance on this node matters
   */
  private boolean isAwaited(int first, Role role, boolean here, int node) {
    ResourceStatus status = reported.of(first);
    if (status.isUnsure()) {
      return true;
    }
    ClonePolicy cloning = decisionIndex.resources.get(first).cloning();
    List<Place> places = new ArrayList<>(status.active());
    if (here && cloning != null) {
      places.removeIf(place -> place.node() != node);
    }
    if (role == Role.PROMOTED) {
      return places.stream().anyMatch(Place::isPromoted)
          && places.stream()
              .noneMatch(place ->
                  place.phase() == Phase.STARTED && place.promotion().stage() == Stage.PROMOTED);
    }
    places.removeIf(place ->
        !isStarted(first, place)
            && decision.instanceWaits().isDispensable(first, place.name(), place.node(), node));
    long started = places.stream().filter(place -> isStarted(first, place)).count();
    boolean enough = cloning != null && cloning.min() > 0 && started >= cloning.min();
    if (cloning != null && cloning.min() == 0 && started > 0) {
      // A blocked instance waits for an administrator, while the others serve.
      places.removeIf(place -> place.phase() == Phase.BLOCKED);
    }
    return started < places.size() && !enough;
  }
}
