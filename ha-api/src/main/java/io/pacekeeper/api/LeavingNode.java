package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.status.Diagnosis;
import java.util.List;

/**
 * A leaving node that waits for the stops of resources. The stop of a job lasts as long as a run.
 */
record LeavingNode(String node, List<String> stopping) {
  static List<LeavingNode> of(ClusterStatus status) {
    return status.nodes().stream()
        .filter(node -> node.leaving() && node.membership() == Membership.ONLINE)
        .map(NodeStatus::name)
        .map(node -> new LeavingNode(node, stoppingOn(node, status.resources())))
        .filter(node -> !node.stopping().isEmpty())
        .toList();
  }

  private static List<String> stoppingOn(String node, List<ResourceStatus> resources) {
    return resources.stream()
        .filter(resource -> resource.active().stream().anyMatch(place -> stopsOn(node, place)))
        .map(resource -> resource.id().split(":", 2)[0])
        .distinct()
        .toList();
  }

  private static boolean stopsOn(String node, Activity place) {
    return place.phase() == Phase.STOPPING && place.node().equals(node);
  }

  String problem() {
    return node + " is leaving, and waits for the stop of " + StatusHealth.named(stopping);
  }

  Diagnosis diagnosis() {
    return new Diagnosis(
        problem(),
        null,
        "A job stops only when its run has ended. If that lasts, see the log of " + node);
  }
}
