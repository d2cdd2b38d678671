package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.explain.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Explanation} as values. The status adds what it knows, and only then puts it into
 * words.
 */
public record Findings(
    String resource,
    @Nullable String assignedTo,
    Summary summary,
    List<Verdict> nodes,
    @Nullable Remedy remedy) {

  public Findings withSummary(Summary other) {
    return new Findings(resource, assignedTo, other, nodes, remedy);
  }

  public Findings withNodes(List<Verdict> others) {
    return new Findings(resource, assignedTo, summary, others, remedy);
  }

  public Findings withRemedy(@Nullable Remedy other) {
    return new Findings(resource, assignedTo, summary, nodes, other);
  }

  /** Returns the explanation for users. */
  public Explanation toExplanation() {
    return toExplanation(summary.words() + ".");
  }

  /** Returns the explanation for users, with these sentences as its summary. */
  public Explanation toExplanation(String sentences) {
    return new Explanation(
        resource,
        assignedTo,
        sentences,
        nodes.stream().map(Verdict::toNodeCase).toList(),
        remedy == null ? null : remedy.words());
  }
}
