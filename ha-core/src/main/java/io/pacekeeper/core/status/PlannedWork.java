package io.pacekeeper.core.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells which instances are missing because of planned work that ends by itself: a restart, or a
 * standby or maintenance with a time limit. This includes the instances that depend on them. A
 * request without a time limit does not count, because it may have been forgotten.
 */
public final class PlannedWork {
  private final boolean everything;
  private final RequestedStops stops;

  public PlannedWork(ClusterStatus status, Cib cib) {
    this.everything = ends(status.maintenanceClaims());
    List<Act> held = new ArrayList<>();
    Set<String> maintained = new HashSet<>();
    for (ClusterStatus.ResourceStatus resource : status.resources()) {
      String id = InstanceName.resource(resource.id());
      if (cib.resources().containsKey(id)
          && resource.stoppedClaims().stream().anyMatch(PlannedWork::isOfRestart)) {
        held.add(Act.reaching(id, false));
      }
      if (ends(resource.maintenanceClaims())) {
        maintained.add(id);
      }
    }
    for (InstanceCount count : status.instances()) {
      if (count.missing() > 0
          && (maintained.contains(count.resource()) || allRest(count.resource(), status, cib))) {
        held.add(Act.reaching(count.resource(), count.promoted()));
      }
    }
    this.stops = new RequestedStops(cib, held);
  }

  /** Returns whether planned work explains why the instances in {@code count} are missing. */
  public boolean explains(InstanceCount count) {
    return everything || stops.of(count.resource(), count.promoted()) != null;
  }

  /**
   * Returns whether all nodes that could run a resource are in a standby with a time limit. Every
   * offline node is assumed to be able to run the resource, because it may have been meant to take
   * over. So an offline node without such a standby makes the result false.
   */
  private static boolean allRest(String id, ClusterStatus status, Cib cib) {
    List<ClusterStatus.NodeStatus> able =
        status.nodes().stream()
            .filter(node ->
                node.membership() != ClusterStatus.Membership.ONLINE
                    || hasCode(node.name(), id, cib))
            .toList();
    return !able.isEmpty() && able.stream().allMatch(node -> ends(node.details().standbyClaims()));
  }

  private static boolean hasCode(String node, String id, Cib cib) {
    NodeState state = cib.nodes().get(node);
    return state != null && state.agents().contains(id);
  }

  private static boolean isOfRestart(ClusterStatus.Claim claim) {
    return claim.owner().startsWith(Claim.RESTART);
  }

  private static boolean ends(List<ClusterStatus.Claim> holds) {
    return !holds.isEmpty() && holds.stream().allMatch(hold -> hold.until() != null);
  }
}
