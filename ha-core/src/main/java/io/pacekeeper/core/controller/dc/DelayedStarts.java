package io.pacekeeper.core.controller.dc;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/**
 * Plans the orders of a transition without those starts and promotions that would break an order
 * constraint if they were ordered now. The next decision repeats them.
 *
 * <ul>
 *   <li>A resource waits until the stops of its dependents are ordered. Once it is starting, no
 *       later decision sees a reason to restart them.
 *   <li>After an outage of the store, a resource waits until the nodes that run its prerequisites
 *       have reported again. They may have stopped them meanwhile.
 * </ul>
 */
final class DelayedStarts {
  private final Transition transition;
  private final SortedMap<String, NodeTracker.Entry> nodes;
  private final OrderNumber number;
  private final EffectiveResources effective;
  private final Prerequisites prerequisites;

  /** The ids of the resources that are neither started nor promoted now. */
  private final Set<String> delayed = new HashSet<>();

  /** The nodes that get new orders only so that they report. */
  private final Set<String> asked = new HashSet<>();

  private DelayedStarts(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber number,
      EffectiveResources effective) {
    this.transition = transition;
    this.nodes = nodes;
    this.number = number;
    this.effective = effective;
    this.prerequisites = new Prerequisites(effective.definitions());
  }

  /**
   * Plans the orders.
   *
   * @param number the number that new orders get
   * @param freshFrom the orders that a report must have consumed to be relied on
   */
  static OrderPlanner plan(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber number,
      EffectiveResources effective,
      OrderNumber freshFrom) {
    return new DelayedStarts(transition, nodes, number, effective).plan(freshFrom);
  }

  private OrderPlanner plan(OrderNumber freshFrom) {
    if (prerequisites.isEmpty()) {
      return planner();
    }
    if (!freshFrom.equals(OrderNumber.NONE)) {
      awaitReports(freshFrom);
    }
    OrderPlanner hasty = planner();
    List<String> halting = failedStops();
    List<String> dependents = unreportedStarts();
    dependents.addAll(halting);
    actions().stream()
        .filter(action -> action.operation() == Operation.STOP && !hasty.includes(action))
        .forEach(action -> dependents.add(action.resource()));
    delayed.addAll(prerequisites.ofAll(dependents));
    if (actions().stream().noneMatch(action -> hasty.includes(action) && isDelayed(action))) {
      return hasty;
    }
    // A stop can wait for such a start, through a limit. Then a lost restart is the lesser harm.
    OrderPlanner patient = planner();
    return patient.leadsToAnotherDecision() || !halting.isEmpty() ? patient : hasty;
  }

  private OrderPlanner planner() {
    return new OrderPlanner(transition, nodes, number, effective, this::isDelayed, asked);
  }

  private boolean isDelayed(ResourceAction action) {
    return !delayed.isEmpty()
        && action.activates()
        && delayed.contains(InstanceName.resource(action.resource()));
  }

  private List<ResourceAction> actions() {
    return transition.actions().stream()
        .filter(ResourceAction.class::isInstance)
        .map(ResourceAction.class::cast)
        .toList();
  }

  private void awaitReports(OrderNumber freshFrom) {
    Multimap<String, String> doubted = HashMultimap.create();
    nodes.forEach(
        (node, entry) -> {
          ReportDocument report = entry.report();
          if (isOnline(entry) && report != null && report.consumed().compareTo(freshFrom) < 0) {
            report.resources().entrySet().stream()
                .filter(one -> one.getValue().phase().isPossiblyActive())
                .forEach(one -> doubted.put(InstanceName.resource(one.getKey()), node));
          }
        });
    for (ResourceAction action : actions()) {
      if (action.operation() == Operation.START) {
        for (String first : prerequisites.of(action.resource())) {
          for (String node : doubted.get(first)) {
            delayed.add(InstanceName.resource(action.resource()));
            OrdersDocument orders = Objects.requireNonNull(nodes.get(node)).orders();
            if (orders == null || orders.number().compareTo(freshFrom) < 0) {
              asked.add(node);
            }
          }
        }
      }
    }
  }

  /** Returns the resources that the scheduler cannot restart before their node has reported. */
  private List<String> unreportedStarts() {
    List<String> names = new ArrayList<>();
    for (NodeTracker.Entry entry : nodes.values()) {
      OrdersDocument orders = entry.orders();
      if (isOnline(entry) && orders != null && !entry.consumed()) {
        names.addAll(entry.reading().unreportedStarts());
        names.addAll(orders.unconfirmed());
      }
    }
    names.removeIf(this::isRestartedUnreported);
    return names;
  }

  /** Returns the resources that block the stops of others until their node has halted. */
  private List<String> failedStops() {
    return nodes.values().stream()
        .filter(DelayedStarts::isOnline)
        .flatMap(entry -> entry.facts().resources().entrySet().stream())
        .filter(one -> one.getValue().haltsItsNode())
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean isRestartedUnreported(String name) {
    ResourceDefinition definition = effective.definitions().get(InstanceName.resource(name));
    return definition != null && definition.isAnonymousClone() && !definition.isPromotable();
  }

  private static boolean isOnline(NodeTracker.Entry entry) {
    return entry.facts().membership() == Membership.ONLINE;
  }
}
