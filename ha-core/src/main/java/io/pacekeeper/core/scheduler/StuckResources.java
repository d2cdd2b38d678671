package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.constraint.ExtendedConstraints.HeldOrder;
import io.pacekeeper.core.constraint.ExtendedConstraints.Wait;
import io.pacekeeper.core.scheduler.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.ResourceStatus.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Leaves resources alone that cannot start in any order, because they start after each other. If
 * one of them is inactive, what needs it is left alone, too: otherwise healthy resources would be
 * stopped because of a mistake in the declaration of another one. What needs only such a running
 * resource is managed as usual.
 */
final class StuckResources {
  private final DecisionIndex decisionIndex;
  private final ResourceStatus[] statuses;

  /** What is left alone, and is of no use to others. */
  private final BitSet missing = new BitSet();

  /** What is left alone and active, though it needs something that is missing. */
  private final BitSet staying = new BitSet();

  private StuckResources(DecisionIndex decisionIndex, ResourceStatus[] statuses) {
    this.decisionIndex = decisionIndex;
    this.statuses = statuses;
  }

  /** Adds to what is known of the resources which of them are left alone. */
  static StuckResources hold(DecisionIndex decisionIndex, ResourceStatus[] statuses) {
    StuckResources stuck = new StuckResources(decisionIndex, statuses);
    if (!decisionIndex.circles.isEmpty()) {
      stuck.hold();
    }
    return stuck;
  }

  /**
   * Returns whether a resource stays active without another one. The engine must not see that
   * constraint, or it would stop everything that needs the active one.
   */
  boolean staysWithout(int r, String needed) {
    return staying.get(r) && decisionIndex.members(needed).stream().anyMatch(missing::get);
  }

  /** The same for an extended order. */
  boolean staysWithout(HeldOrder held) {
    return decisionIndex.members(held.holder()).stream()
        .anyMatch(r -> held.order().others().stream().allMatch(one -> staysWithout(r, one)));
  }

  private void hold() {
    Deque<Integer> open = new ArrayDeque<>();
    decisionIndex.circles.forEach(
        (id, circle) -> {
          int r = decisionIndex.resource(id);
          hold(
              r,
              "starts after itself: " + circle,
              "remove one of the constraints that form the circle");
          if (statuses[r].active().isEmpty()) {
            missing.set(r);
            open.add(r);
          }
        });
    Map<Integer, List<Integer>> dependents = dependents();
    while (!open.isEmpty()) {
      int needed = open.remove();
      String id = decisionIndex.resources.get(needed).id();
      for (Wait wait : decisionIndex.extended.waits()) {
        if (wait.binds()
            && wait.first().equals(id)
            && wait.failsWithout(one -> missing.get(decisionIndex.resource(one)))) {
          add(List.of(needed), decisionIndex.resource(wait.then()), dependents);
        }
      }
      for (int r : dependents.getOrDefault(needed, List.of())) {
        boolean inactive = statuses[r].active().isEmpty();
        if (!missing.get(r) && (inactive || isToStay(r))) {
          hold(r, "needs " + id + ", which is left alone", "see why " + id + " does not run");
          // The order within a group cannot be hidden from the engine.
          List<Integer> group = decisionIndex.groupOf(r);
          if (inactive || (group != null && group.contains(needed))) {
            missing.set(r);
            open.add(r);
          } else {
            staying.set(r);
          }
        }
      }
    }
  }

  /** What has failed or is disabled is stopped as usual. */
  private boolean isToStay(int r) {
    return statuses[r].hold() != null
        || (decisionIndex.resources.get(r).targetRole() != TargetRole.STOPPED
            && !decisionIndex.options.stopAllResources()
            && statuses[r].active().stream().anyMatch(Pins::runsWell));
  }

  private void hold(int r, String reason, String remedy) {
    ResourceStatus status = statuses[r];
    if (status.hold() == null) {
      int node = status.unclean().isEmpty() ? status.currentNode() : status.unclean().get(0).node();
      statuses[r] = status.with(new Hold(node, reason, remedy));
    }
  }

  /** Returns which resources can run only if another one does. */
  private Map<Integer, List<Integer>> dependents() {
    Map<Integer, List<Integer>> dependents = new HashMap<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      ResourceDefinition definition = decisionIndex.resources.get(r);
      for (OrderConstraint order : definition.constraints().orders()) {
        if (order.kind() == OrderKind.MANDATORY) {
          add(decisionIndex.members(order.first()), r, dependents);
        }
      }
      for (ColocationConstraint colocation : definition.constraints().colocations()) {
        boolean binds =
            colocation.role() != Role.PROMOTED
                || statuses[r].active().stream().anyMatch(Place::isPromoted);
        if (colocation.score() >= Score.INFINITY && binds) {
          add(decisionIndex.members(colocation.with()), r, dependents);
        }
      }
      GroupMembership group = definition.group();
      List<Integer> members = group == null ? null : decisionIndex.groupOf(r);
      if (members != null) {
        add(members.subList(0, members.indexOf(r)), r, dependents);
      }
    }
    return dependents;
  }

  private static void add(List<Integer> needed, int r, Map<Integer, List<Integer>> dependents) {
    needed.forEach(each -> dependents.computeIfAbsent(each, n -> new ArrayList<>()).add(r));
  }
}
