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
 * Checks that the services which a job needs on its own node are running. A job needs a service if
 * it is both colocated with that service and ordered after it, which is true of every job that is
 * declared in the service's class.
 *
 * <p>The node cannot leave this to the DC, for two reasons. The DC's orders arrive only some time
 * after a service has failed. And the DC does not stop or delay a job when a single shard of a
 * needed service restarts.
 */
record JobNeeds(LocalResourceTable table, ConstraintGraph graph) {
  /**
   * Returns whether a run of the job may begin. Each service that the job needs must have an
   * instance that runs on this node and is not about to stop.
   */
  boolean areMet(LocalResource job) {
    return needs(job).allMatch(need -> instances(need).anyMatch(one -> !isToEnd(one, need)));
  }

  /**
   * Returns whether the job needs a sharded service of which no shard runs on this node any more.
   * The node has to detect that case itself, because the DC does not stop the job.
   */
  boolean lacksItsShard(LocalResource job, LocalResources.Conditions given) {
    return needs(job)
        .anyMatch(need ->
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
        .flatMap(one ->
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
