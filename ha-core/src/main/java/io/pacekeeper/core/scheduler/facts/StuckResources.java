package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.HeldOrder;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Leaves resources alone that cannot start in any order, because they start after each other. If
 * one of them is inactive, its dependents are left alone, too: otherwise a mistake in one
 * declaration would stop healthy resources. The dependents of a running one are managed as usual.
 */
public final class StuckResources {
  private final DecisionIndex decisionIndex;
  private final ResourceStatus[] statuses;

  /** The resources that are left alone, and that others cannot rely on. */
  private final BitSet missing = new BitSet();

  /** The active resources that are left alone although a dependency is missing. */
  private final BitSet staying = new BitSet();

  private StuckResources(DecisionIndex decisionIndex, ResourceStatus[] statuses) {
    this.decisionIndex = decisionIndex;
    this.statuses = statuses;
  }

  /** Records in the statuses which resources are left alone. */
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
  public boolean staysWithout(int r, String needed) {
    return !staying.isEmpty()
        && decisionIndex.graph.groups().unit(decisionIndex.graphId(r)).stream()
            .map(decisionIndex::resource)
            .anyMatch(staying::get)
        && decisionIndex.members(needed).stream().anyMatch(missing::get);
  }

  /** Returns whether an order's holder stays active without the resources that it waits for. */
  public boolean staysWithout(HeldOrder held) {
    return !staying.isEmpty()
        && decisionIndex.members(held.holder()).stream()
            .anyMatch(r -> held.order().others().stream().allMatch(one -> staysWithout(r, one)));
  }

  private void hold() {
    Deque<Integer> open = new ArrayDeque<>();
    decisionIndex.circles.forEach((id, circle) -> {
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
    while (!open.isEmpty()) {
      int needed = open.remove();
      String id = decisionIndex.resources.get(needed).id();
      for (int r : dependents(id)) {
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

  /** A failed or disabled resource is stopped as usual. */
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

  /** Returns the resources that cannot keep their role without this missing resource. */
  private List<Integer> dependents(String id) {
    Stream<String> constrained =
        decisionIndex
            .graph
            .followers(id, Edge.class)
            .filter(edge -> edge.needed() && edge.failsWithout(one -> missing.get(number(one))))
            .filter(edge ->
                !edge.then().promotes()
                    || (edge.binds()
                        && statuses[number(edge.then())].active().stream()
                            .anyMatch(Place::isPromoted)))
            .map(edge -> edge.then().resource());
    return Stream.concat(constrained, decisionIndex.graph.groups().after(id).stream())
        .map(decisionIndex::resource)
        .sorted()
        .toList();
  }

  private int number(Act act) {
    return decisionIndex.resource(act.resource());
  }
}
