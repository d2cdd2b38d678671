package io.pacekeeper.core.status;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.explain.Verdict;
import io.pacekeeper.core.scheduler.explain.Findings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the repetitions from an explanation. The scheduler explains each node separately, so it
 * repeats a reason that applies everywhere, and its remedy, for every node.
 */
final class SaidOnce {

  private SaidOnce() {}

  /**
   * Returns the explanation with each advised command given only once. A command that the overall
   * remedy contains is removed from the lines of all nodes. Any other command stays only in the
   * first line that has it.
   */
  static Findings of(Findings why) {
    List<Verdict> cases = why.nodes().stream().map(SaidOnce::withoutStop).toList();
    Multiset<Remedy> commands = HashMultiset.create();
    cases.forEach(
        node -> node.remedies().stream().filter(Remedy::isCommand).forEach(commands::add));
    List<Remedy> shared =
        commands.elementSet().stream()
            .filter(one -> commands.count(one) > 1)
            .sorted(Comparator.comparing(Remedy::words))
            .toList();
    Remedy remedy =
        why.remedy() != null || why.assignedTo() != null || shared.isEmpty()
            ? why.remedy()
            : Remedy.all(shared);

    Set<Remedy> said = new HashSet<>(remedy == null ? List.of() : remedy.steps().toList());
    List<Verdict> nodes = new ArrayList<>();
    for (Verdict node : cases) {
      List<Remedy> own = new ArrayList<>(node.remedies());
      own.removeIf(step -> step.isCommand() && !said.add(step));
      nodes.add(node.withRemedies(own));
    }
    return why.withNodes(nodes).withRemedy(remedy);
  }

  /**
   * Shortens a node's line if the resource is disabled. Removes the scores, which do not matter
   * then, and the reason "target-role is Stopped", which the summary already gives.
   */
  private static Verdict withoutStop(Verdict node) {
    if (node.terms().stream().noneMatch(term -> isStop(term.cause()))) {
      return node;
    }
    Verdict.Outcome outcome = node.outcome();
    if (outcome instanceof Verdict.Excluded excluded) {
      List<Cause> others = excluded.causes().stream().filter(cause -> !isStop(cause)).toList();
      outcome = others.isEmpty() ? Verdict.PassedOver.NOT_CONSIDERED : new Verdict.Excluded(others);
    }
    return new Verdict(node.node(), List.of(), node.score(), outcome, List.of(), node.promotion());
  }

  private static boolean isStop(Cause cause) {
    return cause.kind() == Cause.Kind.DISABLED;
  }
}
