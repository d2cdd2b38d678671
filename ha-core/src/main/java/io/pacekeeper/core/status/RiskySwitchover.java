package io.pacekeeper.core.status;

import com.google.common.base.Suppliers;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.scheduler.facts.Copies;
import io.pacekeeper.core.scheduler.facts.Copy;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.status.MoveAdvice.Advice;
import io.pacekeeper.core.status.MoveTrials.Move;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Advises a switchover if a primary fails and its best other copies are not well.
 *
 * <p>See {@code docs/decisions/0086-costs-of-recovery.md}.
 */
final class RiskySwitchover {
  private final Cib cib;
  private final MoveTrials trials;
  private final Supplier<DecisionIndex> decisionIndex;

  RiskySwitchover(Cib cib, MoveTrials trials) {
    this.cib = cib;
    this.trials = trials;
    this.decisionIndex = Suppliers.memoize(() -> DecisionIndex.of(cib));
  }

  Optional<Advice> forService(String service) {
    if (!Primaries.hasDefaultRules(trials.definition(service))) {
      return Optional.empty();
    }
    DecisionIndex index = decisionIndex.get();
    int first = index.resource(cib.graph().groups().around(service).get(0));
    Copies copies = Copies.of(index, n -> MoveTrials.isUsable(index.nodes.get(n)), first);
    if (copies == null) {
      return Optional.empty();
    }
    Optional<Copy> primary =
        copies.primaries().stream()
            .filter(copy -> copy.isOusted() || keepsFailing(service, index.nodes.get(copy.node())))
            .findFirst();
    Optional<Copy> next =
        copies.others().stream()
            .filter(copy -> works(copy) && !copy.banned() && copy.score() >= 0)
            .max(Comparator.comparingLong(Copy::score).thenComparing(Copy::isWell));
    long best = copies.bestScore(copies.others()).orElse(0);
    // If a best copy is well, it takes over, or only waits for its address.
    if (primary.isEmpty()
        || next.isEmpty()
        || copies.others().stream().anyMatch(copy -> copy.isWell() && copy.score() >= best)) {
      return Optional.empty();
    }
    String from = index.nodeName(primary.get().node());
    String to = index.nodeName(next.get().node());
    String risk =
        next.get().score() >= best
            ? "if the copy on %s no longer fails as the primary, run ".formatted(to)
            : "if it keeps failing on %s, and you accept the loss of the writes that the copy on %s lacks (its score is %s, and the best other copy has %s), run "
                .formatted(from, to, next.get().score(), best);
    return Stream.concat(
            trials.leaders(service).map(leader -> new Move(leader, from, to, false)),
            Stream.of(new Move(service, from, to, true)))
        .filter(move -> trials.helps(service, move))
        .findFirst()
        .map(
            move ->
                new Advice(
                    from, "has no successor that is well and up to date", risk + move.command()));
  }

  /** A copy that has lost the role twice is not well for long after its failures have expired. */
  private static boolean works(Copy copy) {
    return copy.isWell()
        || (copy.isStarted() && copy.states().stream().allMatch(state -> state.failcount() == 0));
  }

  private boolean keepsFailing(String primary, NodeState node) {
    return cib.graph().groups().around(primary).stream()
        .flatMap(member -> cib.graph().neededOnItsNode(member).stream())
        .anyMatch(id -> node.resource(id).unproven());
  }
}
