package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.util.List;

/**
 * Finds the services whose only constraints tie them to the jobs that they declare themselves.
 * These jobs do not influence where the service runs, so the policy engine has nothing to decide as
 * long as the service and its jobs stay on one node.
 */
final class OwnJobs {
  private OwnJobs() {}

  /**
   * Returns the jobs that a service declares, or an empty list if the service or its jobs have any
   * other constraints.
   */
  static List<Integer> of(int service, DecisionIndex decisionIndex) {
    String id = decisionIndex.graphId(service);
    List<Integer> tied =
        decisionIndex
            .graph
            .ties(id, Edge.class)
            .map(edge -> decisionIndex.resource(edge.other(id)))
            .distinct()
            .toList();
    return tied.stream().allMatch(r -> followsOnly(id, r, decisionIndex)) ? tied : List.of();
  }

  private static boolean followsOnly(String service, int r, DecisionIndex decisionIndex) {
    if (!service.equals(decisionIndex.resources.get(r).handling().service())) {
      return false;
    }
    String job = decisionIndex.graphId(r);
    ColocationConstraint together =
        new ColocationConstraint(service, Score.INFINITY, Role.STARTED, Role.STARTED);
    return decisionIndex.graph.colocationsOf(job).equals(List.of(new DetailedColocation(together)))
        && decisionIndex.graph.ties(job, Edge.class).allMatch(edge -> follows(service, edge));
  }

  private static boolean follows(String service, Edge edge) {
    return edge instanceof Edge.Wait wait
        ? !wait.isExtended()
            && (wait.reverse() ? wait.then() : wait.first()).resource().equals(service)
        : edge.first().resource().equals(service);
  }
}
