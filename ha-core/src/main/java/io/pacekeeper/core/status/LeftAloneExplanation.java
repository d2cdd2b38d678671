package io.pacekeeper.core.status;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.explain.Verdict;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.explain.Findings;
import io.pacekeeper.core.scheduler.explain.Summary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Explains a resource that the DC leaves as it is, though there would be something to do. */
final class LeftAloneExplanation {
  private LeftAloneExplanation() {}

  /**
   * Returns the explanation while no DC can decide. The scheduler is not asked, because it may fail
   * here, too.
   */
  static Explanation undecided(Cib cib, String resource, String why) {
    List<String> places = new ArrayList<>();
    List<NodeCase> nodes = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      boolean here =
          node.resources().entrySet().stream()
              .anyMatch(entry ->
                  InstanceName.resource(entry.getKey()).equals(resource)
                      && entry.getValue().phase().isPossiblyActive());
      if (here) {
        places.add(node.name());
      }
      nodes.add(
          new NodeCase(
              node.name(), List.of(), 0, here ? "left alone here" : "not considered", null, null));
    }
    nodes.sort(Comparator.comparing(node -> !places.contains(node.node())));
    String where = String.join(", ", places);
    return new Explanation(
        resource,
        places.isEmpty() ? null : where,
        "%s %s, because %s."
            .formatted(resource, places.isEmpty() ? "runs nowhere" : "is left on " + where, why),
        nodes,
        "see the warnings of pk status");
  }

  /**
   * Returns the explanation of a resource that moved again and again. The scores are those that
   * made it move.
   *
   * @param left the explanation of the resource as one that is left alone
   * @param free the explanation of the same resource, if the DC did not leave it alone
   */
  static Findings restless(Findings left, Findings free) {
    String resource = left.resource();
    String here = left.assignedTo();
    if (here == null) {
      return left;
    }
    List<Verdict> nodes = new ArrayList<>();
    for (Verdict node : left.nodes()) {
      Verdict scored =
          free.nodes().stream()
              .filter(one -> one.node().equals(node.node()))
              .findFirst()
              .orElse(node);
      nodes.add(
          new Verdict(
              node.node(),
              scored.terms(),
              scored.score(),
              node.outcome(),
              List.of(),
              scored.promotion()));
    }
    String there = free.assignedTo();
    return new Findings(
        resource,
        here,
        new Summary(
            "%s is left on %s, because it moved or restarted again and again although nothing had failed or changed%s"
                .formatted(
                    resource,
                    here,
                    there == null || there.equals(here) ? "" : "; it would move to " + there)),
        nodes,
        new Remedy.Text(
            "give %s a higher stickiness, or change its constraints; the DC also moves it again after any other change of the configuration, after a failure, and when a node comes or goes"
                .formatted(resource)));
  }
}
