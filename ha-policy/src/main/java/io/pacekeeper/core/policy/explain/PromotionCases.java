package io.pacekeeper.core.policy.explain;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.explain.Verdict.Promotion;
import io.pacekeeper.core.policy.explain.Verdict.Term;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Explains which instances of a promotable clone are promoted, and why the others are not. */
record PromotionCases(
    WorkingClone whole, Reasons reasons, Phrases phrases, Wording wording, Waits waits) {

  Promotion of(WorkingPrimitive part, WorkingNode node) {
    WorkingResource instance = Parts.instance(part);
    List<Reason> all = reasons.promotion(instance);
    List<Term> terms = new ArrayList<>();
    for (Reason reason : all) {
      terms.add(new Term(wording.of(reason, part, node), reason.score()));
    }
    int score = Reasons.sum(all);
    if (part.nextRole() == Role.PROMOTED) {
      Cause wait = waits.promote(part);
      return new Promotion(
          terms,
          score,
          wait == null ? "promoted" : "to be promoted, and waits " + wait.words(),
          List.of(),
          wait == null || wait.remedy() == null ? List.of() : List.of(wait.remedy()));
    }
    return new Promotion(
        terms, score, "not promoted", obstacles(score, part, node), remedies(score, part, node));
  }

  private List<Cause> obstacles(int score, WorkingPrimitive part, WorkingNode node) {
    if (score < 0) {
      return List.copyOf(against(part, node));
    }
    if (whole.promotedCount() >= whole.promotedMax()) {
      return List.of(
          new Cause(
              "promoted-max is %s, and %s comes first"
                  .formatted(whole.promotedMax(), String.join(", ", promotedOn()))));
    }
    return List.of();
  }

  /** Returns what forbids the promotion, or else what lowers its score. */
  private Set<Cause> against(WorkingPrimitive part, WorkingNode node) {
    List<Reason> all = reasons.promotion(Parts.instance(part));
    int limit = all.stream().anyMatch(one -> one.score() <= -Score.INFINITY) ? -Score.INFINITY : -1;
    Set<Cause> causes = new LinkedHashSet<>();
    for (Reason reason : all) {
      if (reason.score() <= limit) {
        causes.add(wording.of(reason, part, node));
      }
    }
    return causes;
  }

  private Set<String> promotedOn() {
    Set<String> nodes = new TreeSet<>();
    for (WorkingPrimitive lead : Parts.of(whole).placed()) {
      WorkingNode node = lead.assigned();
      if (node != null && lead.nextRole() == Role.PROMOTED) {
        nodes.add(node.name());
      }
    }
    return nodes;
  }

  private List<Remedy> remedies(int score, WorkingPrimitive part, WorkingNode node) {
    if (score < 0) {
      return against(part, node).stream()
          .map(Cause::remedy)
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    }
    int lowest = Score.INFINITY;
    for (WorkingPrimitive lead : Parts.of(whole).placed()) {
      if (lead.nextRole() == Role.PROMOTED) {
        lowest = Math.min(lowest, Parts.instance(lead).sortIndex());
      }
    }
    return List.of(
        new Remedy.Text(
            lowest >= Score.INFINITY
                ? "a promoted-max above " + whole.promotedMax()
                : "a promotion score higher by more than %s, or a promoted-max above %s"
                    .formatted(lowest - score, whole.promotedMax())));
  }
}
