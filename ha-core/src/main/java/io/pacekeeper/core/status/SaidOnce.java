package io.pacekeeper.core.status;

import static io.pacekeeper.core.scheduler.explain.ActionReasons.STOPPED;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the repetitions from an explanation. The scheduler explains each node separately, so it
 * repeats a reason that applies everywhere, and its remedy, for every node.
 */
final class SaidOnce {
  private static final String AND = ", and ";

  private SaidOnce() {}

  /**
   * Returns the explanation with each advised command given only once. A command that the overall
   * remedy contains is removed from the lines of all nodes. Any other command stays only in the
   * first line that has it.
   */
  static Explanation of(Explanation why) {
    List<NodeCase> cases = why.nodes().stream().map(SaidOnce::withoutStop).toList();
    Multiset<String> commands = HashMultiset.create();
    cases.forEach(node -> steps(node).stream().filter(SaidOnce::isCommand).forEach(commands::add));
    List<String> shared =
        commands.elementSet().stream().filter(one -> commands.count(one) > 1).sorted().toList();
    String remedy =
        why.remedy() != null || why.assignedTo() != null || shared.isEmpty()
            ? why.remedy()
            : String.join(AND, shared);

    Set<String> said = new HashSet<>();
    List<NodeCase> nodes = new ArrayList<>();
    for (NodeCase node : cases) {
      List<String> own = new ArrayList<>(steps(node));
      own.removeIf(step ->
          isCommand(step) && ((remedy != null && remedy.contains(step)) || !said.add(step)));
      nodes.add(
          new NodeCase(
              node.node(),
              node.terms(),
              node.score(),
              node.verdict(),
              own.isEmpty() ? null : String.join(AND, own),
              node.promotion()));
    }
    return new Explanation(why.resource(), why.assignedTo(), why.summary(), nodes, remedy);
  }

  /**
   * Shortens a node's line if the resource is disabled. Removes the scores, which do not matter
   * then, and the reason "target-role is Stopped", which the summary already gives.
   */
  private static NodeCase withoutStop(NodeCase node) {
    if (node.terms().stream().noneMatch(term -> term.source().equals(STOPPED))) {
      return node;
    }
    String others = node.verdict().replace("; " + STOPPED, "").replace(STOPPED + "; ", "");
    String verdict = others.endsWith(STOPPED) ? "not considered" : others;
    return new NodeCase(node.node(), List.of(), node.score(), verdict, null, node.promotion());
  }

  private static List<String> steps(NodeCase node) {
    return node.remedy() == null ? List.of() : Splitter.on(AND).splitToList(node.remedy());
  }

  private static boolean isCommand(String step) {
    return step.startsWith("run pk ");
  }
}
