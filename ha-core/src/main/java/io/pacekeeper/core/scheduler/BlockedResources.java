package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.constraint.ExtendedConstraints.Wait;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.scheduler.Decision.Step;
import io.pacekeeper.core.scheduler.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.ResourceStatus.Place;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The resources whose probe has failed on some node. They are never started or promoted. They are
 * left alone altogether, unless a ticket or a target role demands their stop or demotion, directly
 * or through a resource that they need.
 */
final class BlockedResources {
  private final DecisionIndex decisionIndex;
  private final ResourceStatus[] statuses;
  private final Set<Integer> blocked;

  /** The resources that must run nowhere, blocked or not. */
  private final BitSet toStop = new BitSet();

  /** The resources that must be promoted nowhere. */
  private final BitSet toDemote = new BitSet();

  private BlockedResources(
      DecisionIndex decisionIndex, ResourceStatus[] statuses, Set<Integer> blocked) {
    this.decisionIndex = decisionIndex;
    this.statuses = statuses;
    this.blocked = blocked;
  }

  /**
   * Adds to the statuses which resources are left alone.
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
    boolean demoted = toDemote.get(r) && status.active().stream().anyMatch(Place::isPromoted);
    if (!toStop.get(r) && !demoted) {
      int node = status.active().isEmpty() ? hold.node() : status.currentNode();
      statuses[r] = status.with(new Hold(node, hold.reason(), hold.remedy(), true));
    }
  }

  /**
   * Returns whether a step has to wait until the probes have succeeded.
   *
   * @param place the state of its instance, or null if that is not active
   */
  boolean holds(Step step, @Nullable Place place) {
    if (blocked.isEmpty() || !blocked.contains(step.resource())) {
      return false;
    }
    return switch (step.operation()) {
      case DEMOTE -> false;
      // After a failed demotion only a stop ends the role.
      case STOP -> !toStop.get(step.resource()) && (place == null || !place.isFailed());
      default -> true;
    };
  }

  private void findDemands() {
    int found;
    do {
      found = toStop.cardinality() + toDemote.cardinality();
      for (int r = 0; r < statuses.length; r++) {
        findDemands(r);
      }
    } while (found < toStop.cardinality() + toDemote.cardinality());
  }

  private void findDemands(int r) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    List<Integer> group = decisionIndex.groupOf(r);
    // The tickets and constraints of a member of a cloned group hold for the whole clone.
    List<Integer> unit = group != null && definition.cloning() != null ? group : List.of(r);
    boolean stops =
        definition.targetRole() == TargetRole.STOPPED
            || decisionIndex.options.stopAllResources()
            || (group != null && ends(group.subList(0, group.indexOf(r)), Role.STARTED));
    boolean demotes = false;
    for (int member : unit) {
      ResourceDefinition one = decisionIndex.resources.get(member);
      stops |= Tickets.missing(one, decisionIndex.tickets) != null;
      demotes |= one.targetRole() == TargetRole.UNPROMOTED || lacksTicket(one);
      for (OrderConstraint order : one.constraints().orders()) {
        stops |=
            order.kind() == OrderKind.MANDATORY
                && order.symmetrical()
                && ends(decisionIndex.members(order.first()), order.firstRole());
      }
      for (ColocationConstraint colocation : one.constraints().colocations()) {
        if (colocation.score() >= Score.INFINITY
            && ends(decisionIndex.members(colocation.with()), colocation.withRole())) {
          stops |= colocation.role() != Role.PROMOTED;
          demotes = true;
        }
      }
    }
    for (Wait wait : decisionIndex.extended.waits()) {
      if (wait.binds() && wait.then().equals(definition.id())) {
        Role role = wait.firstAction() == Operation.PROMOTE ? Role.PROMOTED : Role.STARTED;
        stops |= wait.failsWithout(one -> ends(decisionIndex.members(one), role));
      }
    }
    toStop.set(r, stops);
    toDemote.set(r, stops || demotes);
  }

  private boolean lacksTicket(ResourceDefinition definition) {
    return definition.constraints().tickets().stream()
        .anyMatch(needed -> decisionIndex.tickets.get(needed.ticket()) != TicketStatus.GRANTED);
  }

  /** Returns whether one of these resources loses a role. One that is left alone keeps it. */
  private boolean ends(List<Integer> resources, Role role) {
    BitSet ending = role == Role.PROMOTED ? toDemote : toStop;
    return resources.stream()
        .anyMatch(
            r -> ending.get(r) && (statuses[r].hold() == null || statuses[r].active().isEmpty()));
  }
}
