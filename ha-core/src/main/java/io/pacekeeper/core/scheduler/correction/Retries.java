package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.FailedStarts.Ban;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Retries a resource that has no node left to run on. Each failed start bans the resource from one
 * node, and this class lifts one of those bans for the next attempt.
 *
 * <p>The ban is lifted only when the backoff is over on all nodes, so that a large cluster retries
 * no more often than a small one. The node that was tried longest ago goes first, because otherwise
 * the preferred nodes would get every attempt. So if only one of N nodes recovers, the resource may
 * stay down for N times 30 s, or until that node's ban expires if that is sooner.
 *
 * <p>A retry on another node may have to stop a healthy resource or change a primary. Such
 * disruptive retries are limited, and in between the resource is retried where it is:
 *
 * <ul>
 *   <li>A disruptive retry waits until the target node's ban has expired.
 *   <li>Each node gets two disruptive retries, and after that only one an hour.
 *   <li>The hourly limit does not apply if some node has just banned the resource for the first
 *       time, because that indicates a new fault.
 * </ul>
 *
 * <p>See {@code docs/design/failures.md#bans-that-expire} and {@code
 * docs/design/failures.md#limiting-the-damage-of-a-shared-fault}.
 */
final class Retries implements Correction {
  /** After so many nodes that other constraints rule out, all remaining bans are lifted at once. */
  private static final int MAX_PASSED = 4;

  private static final Comparator<Ban> IN_TURN = Comparator.comparingLong(Ban::token);

  @Override
  public SchedulingResult revise(SchedulingResult decided, Search search) {
    SchedulingResult banned = AvoidedNodes.lift(decided, search);
    List<Ban> lifted = new ArrayList<>();
    SchedulingResult inTurn = lift(banned, search, IN_TURN, ban -> true, lifted);
    if (lifted.isEmpty()
        || lifted.stream().anyMatch(ban -> hasTurn(ban, banned))
        || !disturbs(inTurn, banned, any -> true)) {
      return inTurn;
    }
    SchedulingResult again = lift(banned, search, inPlace(banned), ban -> true, new ArrayList<>());
    // Shards leave that node only once, since balancing keeps the room free.
    return disturbs(again, banned, step -> !movesShard(again, step))
        ? lift(banned, search, IN_TURN, ban -> isLastResort(ban, banned), new ArrayList<>())
        : again;
  }

  /** Returns whether an attempt is worth stopping something healthy that could otherwise stay. */
  private static boolean hasTurn(Ban ban, SchedulingResult decided) {
    return ban.old()
        && (!ban.retry().spent()
            || decided.decisionIndex().nodes.stream()
                .anyMatch(node -> isFirstBan(node.resource(ban.name()))));
  }

  /** A first ban shows a new fault, about which the earlier turns say nothing. */
  private static boolean isFirstBan(ResourceState state) {
    Failure.Retry retry = state.retry();
    return retry != null && state.failcount() > 0 && !retry.spent();
  }

  /** Prefers the node of the instance's neighbours, and then the node of its last attempt. */
  private static Comparator<Ban> inPlace(SchedulingResult decided) {
    ConstraintGraph graph = decided.decisionIndex().graph;
    Function<String, Set<Integer>> homes = graph.perNeighbourhood(decided::nodesOf);
    Predicate<Ban> isHome =
        ban -> homes.apply(InstanceName.resource(ban.name())).contains(ban.node());
    return Comparator.<Ban, Boolean>comparing(isHome::test).thenComparing(IN_TURN).reversed();
  }

  /** Lifts every ban that may keep a resource down. */
  @Override
  public SchedulingResult conclude(SchedulingResult decided, Search search) {
    FailedStarts failed = new FailedStarts(decided);
    List<Ban> all = new ArrayList<>(failed.toLift(IN_TURN, ban -> true, true));
    if (failed.lacksAnything()) {
      failed.avoidances().forEach(all::addAll);
    }
    return all.isEmpty()
        ? decided
        : search.run(DecisionIndex.of(failed.without(all)), decided.pins());
  }

  /** Lifts the allowed bans in this order, and adds them to a list. */
  private static SchedulingResult lift(
      SchedulingResult banned,
      Search search,
      Comparator<Ban> order,
      Predicate<Ban> allowed,
      List<Ban> lifted) {
    SchedulingResult last = banned;
    for (int passed = 0; passed <= MAX_PASSED; passed++) {
      FailedStarts failed = new FailedStarts(last);
      List<Ban> more = failed.toLift(order, allowed, passed == MAX_PASSED);
      if (more.isEmpty()) {
        break;
      }
      lifted.addAll(more);
      last = AvoidedNodes.lift(search.trial(failed.without(more), banned), search);
    }
    return last;
  }

  /** Returns whether only the first decision ends something healthy, or changes a primary. */
  private static boolean disturbs(
      SchedulingResult one, SchedulingResult other, Predicate<Step> counted) {
    return !other.ended(other::isVoluntary).containsAll(one.ended(counted.and(one::isVoluntary)))
        || !other.failovers().containsAll(one.failovers());
  }

  private static boolean movesShard(SchedulingResult decided, Step stop) {
    return decided.decisionIndex().options.placement().countsCapacity()
        && decided.decisionIndex().resources.get(stop.resource()).isSharded()
        && decided.decision().assigned(stop.resource(), stop.name()).stream()
            .anyMatch(place -> place.node() != stop.node());
  }

  /** Returns whether to retry here, given that every possible retry stops a healthy resource. */
  private static boolean isLastResort(Ban ban, SchedulingResult decided) {
    int r = decided.decisionIndex().resource(InstanceName.resource(ban.name()));
    // The attempt in place becomes possible when the failed instance has stopped.
    return decided.reported().places(r, ban.name()).stream().noneMatch(Place::isFailed)
        && (ban.old() || decided.decision().assigned(r, ban.name()).isEmpty());
  }
}
