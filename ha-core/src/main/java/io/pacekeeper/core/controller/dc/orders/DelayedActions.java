package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.AssignedNodes;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the orders for a scheduler's decision, but holds back the actions that must not be ordered
 * yet. A later decision includes them again. The rules are:
 *
 * <ul>
 *   <li>A resource that restarts does not start again until the stops of its dependents have been
 *       ordered. Otherwise the next decision would find the resource already starting, and would
 *       not restart the dependents.
 *   <li>A resource does not stop while a dependent may have begun a start that its node has not
 *       reported yet. The scheduler does not know of that start, so it would not stop the dependent
 *       first. The wait ends when that node reports, or loses its lease.
 *   <li>After an outage of the store, a resource is not started or promoted until the nodes that
 *       run its prerequisites have reported again. They may have stopped those meanwhile.
 *   <li>A restart that is under way is not ordered again. The scheduler treats an instance that
 *       waits for its start or promotion as already started or promoted, so it plans a second stop
 *       or demotion.
 * </ul>
 */
public final class DelayedActions {
  /** An instance that is or may be active on an online node. */
  private record Place(String node, NodeTracker.Entry entry, String name, ResourceState state) {
    boolean has(Operation done) {
      return state.phase() == Phase.STARTED
          && (done == Operation.START || state.promotion().stage() == Stage.PROMOTED);
    }
  }

  private final Transition transition;
  private final SortedMap<String, NodeTracker.Entry> nodes;
  private final OrderNumber number;
  private final EffectiveResources effective;
  private final ConstraintGraph graph;
  private final List<ResourceAction> actions = new ArrayList<>();
  private final ListMultimap<String, Place> places = ArrayListMultimap.create();

  /** The instances that the transition stops or demotes, by node. */
  private final SetMultimap<String, String> ending = HashMultimap.create();

  /** The instances that it starts, by node. */
  private final SetMultimap<String, String> starting = HashMultimap.create();

  /** The instances that it promotes, by node. */
  private final SetMultimap<String, String> promoting = HashMultimap.create();

  /** The ids of the actions that are not ordered now. */
  private final Set<Integer> delayed = new HashSet<>();

  /** The nodes that get new orders only so that they report. */
  private final Set<String> asked = new HashSet<>();

  private DelayedActions(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber number,
      EffectiveResources effective) {
    this.transition = transition;
    this.nodes = nodes;
    this.number = number;
    this.effective = effective;
    this.graph = effective.graph();
  }

  /**
   * Plans the orders.
   *
   * @param number the number that new orders get
   * @param freshFrom the orders that a report must have consumed to be relied on
   */
  public static OrderPlanner plan(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber number,
      EffectiveResources effective,
      OrderNumber freshFrom) {
    return new DelayedActions(transition, nodes, number, effective).plan(freshFrom);
  }

  private OrderPlanner plan(OrderNumber freshFrom) {
    if (transition.actions().isEmpty() || !(graph.hasNeeds() || demotes())) {
      return planner();
    }
    read();
    for (ResourceAction action : actions) {
      if (!freshFrom.equals(OrderNumber.NONE)) {
        graph.needs(act(action)).forEach(anyOf -> awaitReport(action, anyOf, freshFrom));
      }
    }
    Set<Act> later = graph.endingAfter(ids(unreported()));
    actions.stream()
        .filter(action -> later.contains(act(action)))
        .forEach(action -> delayed.add(action.id()));
    OrderPlanner all = planner();
    OrderPlanner hasty = delayed.addAll(repeatedEnds(all)) ? planner() : all;
    List<String> behindHalt = behindHalt();
    List<String> dependents = unstoppable(all);
    dependents.addAll(behindHalt);
    Set<Act> causes = graph.restarting(ids(dependents));
    List<Integer> early =
        actions.stream()
            .filter(action -> hasty.includes(action) && restarts(action, causes))
            .map(ResourceAction::id)
            .toList();
    if (!delayed.addAll(early)) {
      return hasty;
    }
    // A stop can wait for such a start, through a limit. Then a lost restart is the lesser harm.
    OrderPlanner waiting = planner();
    return waiting.leadsToAnotherDecision() || !behindHalt.isEmpty() ? waiting : hasty;
  }

  private boolean demotes() {
    return transition.actions().stream()
        .anyMatch(one -> one instanceof ResourceAction own && own.operation() == Operation.DEMOTE);
  }

  private OrderPlanner planner() {
    OrderPlanner all = new OrderPlanner(transition, nodes, number, effective, delayed, asked);
    Set<Integer> suspects = SuspectStarts.waiting(transition, all, nodes, effective.crashes());
    return suspects.isEmpty()
        ? all
        : new OrderPlanner(
            transition, nodes, number, effective, Sets.union(delayed, suspects), asked);
  }

  private void read() {
    for (Transition.Action action : transition.actions()) {
      if (action instanceof ResourceAction ofResource) {
        actions.add(ofResource);
        if (!ofResource.activates()) {
          ending.put(ofResource.node(), ofResource.resource());
        } else if (ofResource.operation() == Operation.START) {
          starting.put(ofResource.node(), ofResource.resource());
        } else {
          promoting.put(ofResource.node(), ofResource.resource());
        }
      }
    }
    nodes.forEach((node, entry) -> {
      if (entry.facts().membership() == Membership.ONLINE) {
        entry.facts().resources().forEach((name, state) -> note(node, entry, name, state));
      }
    });
  }

  private void note(String node, NodeTracker.Entry entry, String name, ResourceState state) {
    if (state.phase().isPossiblyActive()) {
      places.put(InstanceName.resource(name), new Place(node, entry, name, state));
    }
  }

  /**
   * Returns the stops and demotions that only repeat a restart, unless there may be a reason for
   * another one.
   */
  private List<Integer> repeatedEnds(OrderPlanner orders) {
    List<ResourceAction> repeated = new ArrayList<>();
    List<ResourceAction> news = new ArrayList<>();
    for (ResourceAction action : actions) {
      if (!orders.wasOrdered(action)) {
        (isRepeatedEnd(action, orders) ? repeated : news).add(action);
      }
    }
    if (repeated.isEmpty()) {
      return List.of();
    }
    Set<String> waiting =
        repeated.stream().map(stop -> act(stop).resource()).collect(Collectors.toSet());
    Set<Act> causes = graph.restarting(waiting);
    // The other instances of what is waiting, and its dependents, start in the same restart.
    news.removeIf(one ->
        one.operation() == Operation.START
            && (waiting.contains(act(one).resource()) || !causes.contains(act(one))));
    Set<String> disturbed =
        ConstraintGraph.reach(
            Lists.transform(news, one -> act(one).resource()),
            id -> graph.ties(id, Edge.class).map(edge -> edge.other(id)));
    return repeated.stream()
        .filter(stop -> !disturbed.contains(act(stop).resource()))
        .map(ResourceAction::id)
        .toList();
  }

  private boolean isRepeatedEnd(ResourceAction action, OrderPlanner orders) {
    String node = action.node();
    String name = action.resource();
    return switch (action.operation()) {
      case STOP -> startsAgain(node, name, orders);
      case DEMOTE ->
          orders.isWaiting(Operation.PROMOTE, node, name)
              && (promoting.containsEntry(node, name) || startsAgain(node, name, orders));
      default -> false;
    };
  }

  private boolean startsAgain(String node, String name, OrderPlanner orders) {
    return orders.isWaiting(Operation.START, node, name)
        && isAssigned(name, node)
        && (starting.containsEntry(node, name) || hasLostNothing(node, name));
  }

  private boolean isAssigned(String name, String node) {
    return AssignedNodes.of(transition.assignment(), name).contains(node);
  }

  /**
   * The scheduler holds back a start behind another waiting one. It also leaves out a start whose
   * prerequisite is lost, and then the stop is needed. That may be an indirect one, or a clone that
   * has lost its promoted instance or its minimum.
   */
  private boolean hasLostNothing(String node, String name) {
    return Stream.concat(
            graph.needs(new Act(InstanceName.resource(name), Operation.START)),
            graph.restarting(ids(List.of(name))).stream().map(need -> List.of(need)))
        .allMatch(anyOf ->
            anyOf.stream()
                .anyMatch(need ->
                    isOnlyOn(node, need.resource()) || isKept(need) || hasInstanceOn(node, need)));
  }

  /** Returns whether any instance of a clone meets a need, and one keeps this node. */
  private boolean hasInstanceOn(String node, Act need) {
    ResourceDefinition definition = effective.definitions().get(need.resource());
    ClonePolicy cloning = definition == null ? null : definition.cloning();
    return cloning != null
        && cloning.min() == 0
        && !need.promotes()
        && places.get(need.resource()).stream()
            .anyMatch(one -> one.node().equals(node) && isAssigned(one.name(), node));
  }

  private boolean isOnlyOn(String node, String resource) {
    return onlyPlace(resource).anyMatch(place -> place.node().equals(node));
  }

  private boolean isKept(Act need) {
    return onlyPlace(need.resource()).anyMatch(place -> place.has(need.action()) && stays(place));
  }

  /** Returns where a resource is, unless it is a clone or may be in several places. */
  private Stream<Place> onlyPlace(String resource) {
    ResourceDefinition definition = effective.definitions().get(resource);
    List<Place> all = places.get(resource);
    return definition != null && definition.cloning() == null && all.size() == 1
        ? all.stream()
        : Stream.empty();
  }

  private List<Place> holders(Act need, String node) {
    List<Place> all =
        places.get(need.resource()).stream().filter(one -> one.has(need.action())).toList();
    // An instance of a clone may need the one on its own node.
    List<Place> local = all.stream().filter(one -> one.node().equals(node)).toList();
    return local.isEmpty() ? all : local;
  }

  /** Delays an action if only stale reports say that what it needs is there. */
  private void awaitReport(ResourceAction action, List<Act> anyOf, OrderNumber freshFrom) {
    List<Place> holders =
        anyOf.stream().flatMap(need -> holders(need, action.node()).stream()).toList();
    if (holders.isEmpty() || holders.stream().anyMatch(one -> isFresh(one, freshFrom))) {
      return;
    }
    delayed.add(action.id());
    for (Place holder : holders) {
      OrdersDocument orders = holder.entry().orders();
      if (orders == null || orders.number().compareTo(freshFrom) < 0) {
        asked.add(holder.node());
      }
    }
  }

  private static boolean isFresh(Place place, OrderNumber freshFrom) {
    ReportDocument report = place.entry().report();
    return report != null && report.consumed().compareTo(freshFrom) >= 0;
  }

  /** Returns the resources whose stop, if it is needed, is not among these orders. */
  private List<String> unstoppable(OrderPlanner orders) {
    List<String> names = new ArrayList<>(unreported());
    for (ResourceAction action : actions) {
      if (action.operation() == Operation.STOP && !orders.includes(action)) {
        names.add(action.resource());
      }
    }
    for (Place place : places.values()) {
      if (isChanging(place.state())) {
        String id = InstanceName.resource(place.name());
        graph
            .turnsOf(id)
            .map(wait -> wait.other(id))
            .filter(places::containsKey)
            .forEach(names::add);
      }
    }
    return names;
  }

  /** Returns the resources whose stops the scheduler holds back until their node has reported. */
  private List<String> unreported() {
    return places.values().stream().filter(this::isUnreported).map(Place::name).toList();
  }

  private boolean isUnreported(Place place) {
    ResourceDefinition definition =
        effective.definitions().get(InstanceName.resource(place.name()));
    boolean alike =
        definition != null && definition.isAnonymousClone() && !definition.isPromotable();
    ResourceState state = place.state();
    return !alike
        && place.entry().orders() != null
        && !place.entry().consumed()
        && state.failedProbe() == null
        && (state.phase() == Phase.UNKNOWN || state.promotion().stage() == Stage.UNKNOWN);
  }

  private static boolean isChanging(ResourceState state) {
    Stage stage = state.promotion().stage();
    return state.phase() == Phase.STARTING
        || state.phase() == Phase.STOPPING
        || (state.phase() == Phase.UNKNOWN && !state.isUnprobed())
        || (stage != Stage.UNPROMOTED && stage != Stage.PROMOTED);
  }

  /** Returns the resources that cannot stop until a node has halted, on which a stop has failed. */
  private List<String> behindHalt() {
    return places.values().stream()
        .filter(place -> place.state().haltsItsNode())
        .flatMap(place -> graph.restarting(ids(List.of(place.name()))).stream())
        .map(Act::resource)
        .filter(places::containsKey)
        .toList();
  }

  /** Every instance of a clone counts: a dependent may need the one on its node, or a minimum. */
  private static Act act(ResourceAction action) {
    return new Act(InstanceName.resource(action.resource()), action.operation());
  }

  private static List<String> ids(List<String> names) {
    return Lists.transform(names, InstanceName::resource);
  }

  /** An instance of a clone restarts no dependents while another one keeps the role. */
  private boolean restarts(ResourceAction action, Set<Act> needs) {
    Operation done = action.operation();
    String id = InstanceName.resource(action.resource());
    return needs.contains(act(action))
        && places.get(id).stream().noneMatch(one -> one.has(done) && stays(one));
  }

  private boolean stays(Place place) {
    return !ending.containsEntry(place.node(), place.name());
  }
}
