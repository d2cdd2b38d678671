package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.FailedStarts.Ban;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Lifts the bans after failed starts of what has no other node left.
 *
 * <p>An instance waits for the delays of all nodes, so that a large cluster tries no more often
 * than a small one. Then the node that was tried longest ago comes first, so that each has its
 * turn. If that would stop something healthy, it happens only every few minutes, and meanwhile the
 * instance is tried where it was tried last.
 *
 * <p>See {@code docs/decisions/0024-retries.md}.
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
        || lifted.stream().anyMatch(Ban::old)
        || !disturbs(inTurn, banned, any -> true)) {
      return inTurn;
    }
    // What runs with an instance has followed it to its last attempt.
    SchedulingResult again =
        lift(banned, search, IN_TURN.reversed(), ban -> true, new ArrayList<>());
    // Shards that make room there do so once, since balance leaves it free.
    return disturbs(again, banned, step -> !movesShard(again, step))
        ? lift(banned, search, IN_TURN, ban -> !runsElsewhere(banned, ban), new ArrayList<>())
        : again;
  }

  /** Lifts every ban that may keep something down. */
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

  /** Returns whether a decision stops or demotes something healthy that the other does not. */
  private static boolean disturbs(
      SchedulingResult one, SchedulingResult other, Predicate<Step> counted) {
    return !other.ended(other::isVoluntary).containsAll(one.ended(counted.and(one::isVoluntary)));
  }

  private static boolean movesShard(SchedulingResult decided, Step stop) {
    return decided.decisionIndex().options.placement().countsCapacity()
        && decided.decisionIndex().resources.get(stop.resource()).isSharded()
        && decided.decision().assigned(stop.resource(), stop.name()).stream()
            .anyMatch(place -> place.node() != stop.node());
  }

  private static boolean runsElsewhere(SchedulingResult decided, Ban ban) {
    int r = decided.decisionIndex().resource(InstanceName.resource(ban.name()));
    return !decided.decision().assigned(r, ban.name()).isEmpty();
  }
}
