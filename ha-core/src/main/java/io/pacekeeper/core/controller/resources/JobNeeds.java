package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.stream.Stream;

/**
 * Tells whether the services work that a job needs on its node: those that it must run beside, and
 * that it starts after. A job in the class of a service has both constraints.
 *
 * <p>The DC's orders alone do not keep a run beside a working service. They come some time after a
 * failure, and they neither stop nor delay a job while one shard of many restarts.
 */
record JobNeeds(LocalResourceTable table, ConstraintGraph graph) {
  /** Returns whether a run may begin. */
  boolean areMet(LocalResource job) {
    return needs(job).allMatch(need -> instances(need).anyMatch(one -> !isToEnd(one, need)));
  }

  /**
   * Returns whether the last numbered instance on the node is gone, for which no DC stops a job.
   */
  boolean lacksItsShard(LocalResource job, LocalResources.Conditions given) {
    return needs(job)
        .anyMatch(
            need ->
                given.definitions().apply(need.resource()).isGloballyUnique()
                    && instances(need).findAny().isEmpty());
  }

  private Stream<Act> needs(LocalResource job) {
    if (!graph.isTied(job.resource)) {
      return Stream.empty();
    }
    return graph.colocationsOf(job.resource).stream()
        .filter(one -> one.attribute().equals(RuleText.NODE_NAME))
        .map(DetailedColocation::basic)
        .filter(one -> one.score() >= Score.INFINITY && startsAfter(job, one.with()))
        .flatMap(
            one ->
                graph.groups().named(one.with()).stream()
                    .map(id -> Act.reaching(id, one.withRole() == Role.PROMOTED)));
  }

  private boolean startsAfter(LocalResource job, String service) {
    return graph.ordersOf(job.resource).stream()
        .anyMatch(order -> order.kind() == OrderKind.MANDATORY && order.first().equals(service));
  }

  private Stream<LocalResource> instances(Act need) {
    return table
        .instancesOf(need.resource())
        .filter(one -> one.phase() == Phase.STARTED && !one.isStopping())
        .filter(one -> !need.promotes() || (one.isPromoted() && !one.isDemoting()));
  }

  private static boolean isToEnd(LocalResource instance, Act need) {
    return need.promotes() ? instance.isToEnd() : instance.isToStop();
  }
}
