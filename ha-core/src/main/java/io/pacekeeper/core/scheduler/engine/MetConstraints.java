package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The groups, orders and colocations that give running resources no reason to move. If each of the
 * tied resources would stay by itself, they also stay together: the engine only adds up their
 * scores, and each has its highest score on the node that they share.
 */
final class MetConstraints {
  private final DecisionIndex decisionIndex;
  private final int[] places;

  /**
   * Creates the test.
   *
   * @param places the node of each running resource
   */
  MetConstraints(DecisionIndex decisionIndex, int[] places) {
    this.decisionIndex = decisionIndex;
    this.places = places;
  }

  /** Returns whether all constraints among these running resources are met. */
  boolean among(Set<Integer> tied) {
    return tied.stream()
        .flatMap(r -> decisionIndex.graph.followers(decisionIndex.graphId(r), Edge.class))
        .allMatch(this::isMet);
  }

  private boolean isMet(Edge edge) {
    boolean together = nodeOf(edge.first()) == nodeOf(edge.then());
    return switch (edge) {
      case Edge.Wait wait ->
          !wait.isExtended()
              && startsOrStops(wait.first())
              && startsOrStops(wait.then())
              && (together || wait.origin() != Edge.Origin.GROUP);
      case Edge.Colocation colocation -> {
        ColocationConstraint basic = colocation.source().basic();
        yield together
            && colocation.attracts()
            && basic.role() == Role.STARTED
            && basic.withRole() == Role.STARTED
            && colocation.source().attribute().equals(RuleText.NODE_NAME);
      }
    };
  }

  private static boolean startsOrStops(Edge.Act act) {
    return act.action() == Operation.START || act.action() == Operation.STOP;
  }

  private int nodeOf(Edge.Act act) {
    return places[decisionIndex.resource(act.resource())];
  }

  /** Returns what the engine places along with a resource: its group, and what it follows. */
  Stream<Integer> placedWith(int r) {
    String id = decisionIndex.graphId(r);
    return Stream.concat(
        Objects.requireNonNullElse(decisionIndex.groupOf(r), List.<Integer>of()).stream(),
        decisionIndex
            .graph
            .ties(id, Edge.Colocation.class)
            .map(edge -> decisionIndex.resource(edge.first().resource())));
  }
}
