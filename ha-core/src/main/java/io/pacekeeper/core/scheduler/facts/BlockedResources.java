package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The resources whose probe has failed on some node. A probe is the check of whether a resource is
 * already running, so these resources may be running there unseen.
 *
 * <p>The cluster never starts or promotes such a resource, and normally does not stop or demote it.
 * It does stop or demote the resource if a target role or a missing ticket requires that, for the
 * resource itself or for one that it needs. Otherwise one broken host would keep a site active
 * after the site's ticket was revoked.
 *
 * <p>A failed probe has no other effect. It does not ban the resource from the node, or attract
 * colocated resources. It does not count as an active instance for {@code multiple-active}, or when
 * a ticket is revoked, although older versions count it in the latter case.
 */
public final class BlockedResources {
  private final DecisionIndex decisionIndex;
  private final ResourceStatus[] statuses;
  private final Set<Integer> blocked;

  /** The roles that resources must have nowhere, blocked or not. */
  private Set<Act> ending = Set.of();

  private BlockedResources(
      DecisionIndex decisionIndex, ResourceStatus[] statuses, Set<Integer> blocked) {
    this.decisionIndex = decisionIndex;
    this.statuses = statuses;
    this.blocked = blocked;
  }

  /**
   * Records in the statuses which resources are left alone.
   *
   * @param holds the blocked resources, each with the reason
   */
  static BlockedResources hold(
      DecisionIndex decisionIndex, ResourceStatus[] statuses, Map<Integer, Hold> holds) {
    BlockedResources all = new BlockedResources(decisionIndex, statuses, holds.keySet());
    if (!holds.isEmpty()) {
      all.findDemands();
      holds.forEach(all::hold);
    }
    return all;
  }

  private void hold(int r, Hold hold) {
    ResourceStatus status = statuses[r];
    boolean demoted = ends(r, true) && status.active().stream().anyMatch(Place::isPromoted);
    if (!ends(r, false) && !demoted) {
      int node = status.active().isEmpty() ? hold.node() : status.currentNode();
      statuses[r] = status.with(new Hold(node, hold.reason(), hold.remedy(), true));
    }
  }

  /**
   * Returns whether a step has to wait until the probes have succeeded.
   *
   * @param place the state of its instance, or null if that is not active
   */
  public boolean holds(Step step, @Nullable Place place) {
    if (blocked.isEmpty() || !blocked.contains(step.resource())) {
      return false;
    }
    return switch (step.operation()) {
      case DEMOTE -> false;
      // After a failed demotion only a stop ends the role.
      case STOP -> !ends(step.resource(), false) && (place == null || !place.isFailed());
      default -> true;
    };
  }

  private void findDemands() {
    List<Act> demands = new ArrayList<>();
    for (ResourceDefinition one : decisionIndex.resources) {
      if (one.targetRole() == TargetRole.STOPPED) {
        demands.add(Act.reaching(one.id(), false));
      }
      if (one.targetRole() == TargetRole.UNPROMOTED || lacksTicket(one)) {
        boolean mayRun = Tickets.missing(one, decisionIndex.tickets) == null;
        decisionIndex
            .graph
            .groups()
            .unit(one.id())
            .forEach(id -> demands.add(Act.reaching(id, mayRun)));
      }
    }
    ending = decisionIndex.graph.stopsWith(demands, this::stays);
  }

  private boolean lacksTicket(ResourceDefinition definition) {
    return definition.constraints().tickets().stream()
        .anyMatch(needed -> decisionIndex.tickets.get(needed.ticket()) != TicketStatus.GRANTED);
  }

  /** A resource that is left alone keeps its role. */
  private boolean stays(String id) {
    ResourceStatus status = statuses[decisionIndex.resource(id)];
    return status.hold() != null && !status.active().isEmpty();
  }

  /** Returns whether a resource must have this role nowhere, whatever a failed probe hides. */
  boolean ends(int r, boolean promoted) {
    return decisionIndex.options.stopAllResources()
        || ending.contains(Act.reaching(decisionIndex.graphId(r), promoted));
  }
}
