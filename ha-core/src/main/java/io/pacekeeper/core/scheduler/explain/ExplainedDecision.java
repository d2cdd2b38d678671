package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.policy.explain.NodeCases;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A decision for which the engine recorded its reasons, which takes more time and memory. */
public final class ExplainedDecision {
  private final DecisionIndex decisionIndex;
  private final Decision decision;
  private final Reasons reasons;
  private final LivePhrases phrases;

  private ExplainedDecision(
      DecisionIndex decisionIndex, Decision decision, Reasons reasons, LivePhrases phrases) {
    this.decisionIndex = decisionIndex;
    this.decision = decision;
    this.reasons = reasons;
    this.phrases = phrases;
  }

  /**
   * Decides, and records the reasons.
   *
   * @param directives the location constraints that administrators made, which have ids
   */
  public static ExplainedDecision of(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      List<ResourceLocation> directives,
      CodeObstacles obstacles) {
    return of(decisionIndex, nodes, reported, now, directives, obstacles, true);
  }

  /** Decides, and records the reasons only for the resources that could have to move. */
  public static ExplainedDecision ofMoves(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      List<ResourceLocation> directives) {
    return of(decisionIndex, nodes, reported, now, directives, CodeObstacles.NONE, false);
  }

  private static ExplainedDecision of(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      List<ResourceLocation> directives,
      CodeObstacles obstacles,
      boolean all) {
    Map<String, LocationConstraint> origins = new HashMap<>();
    Reasons reasons = new Reasons();
    Decision decision =
        Decision.explained(decisionIndex, nodes, reported, now, reasons, origins, all);
    LivePhrases phrases =
        new LivePhrases(decisionIndex, nodes, reported, origins, directives, obstacles);
    return new ExplainedDecision(decisionIndex, decision, reasons, phrases);
  }

  public Decision decision() {
    return decision;
  }

  /** Explains the score of each node for a resource, or for the shard with this name. */
  public NodeCases cases(int resource, String name) {
    WorkingResource subject =
        decisionIndex.isShard(resource, name)
            ? decision.working().resourceById(name)
            : decision.working().find(decisionIndex.engineTop(resource));
    if (subject == null) {
      throw new IllegalStateException(
          "the engine does not know " + decisionIndex.resources.get(resource).id());
    }
    return NodeCases.of(decision.working(), reasons, phrases, subject);
  }

  /** Returns whether only the free capacity of a node is too small. */
  public boolean lacksCapacity(int resource) {
    WorkingResource subject = decision.working().find(decisionIndex.engineId(resource));
    // Capacity is checked last, on the nodes that nothing else rules out.
    return subject != null
        && decision.working().nodes().stream()
            .flatMap(node -> reasons.of(subject, node.index()).stream())
            .anyMatch(reason -> reason.kind() == Reason.Kind.CAPACITY);
  }
}
