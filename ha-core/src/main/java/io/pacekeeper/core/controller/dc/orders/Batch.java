package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Shares {@code batch-limit}, {@code node-action-limit} and the size of one write among resources.
 */
final class Batch {
  private final SortedMap<String, NodeTracker.Entry> nodes;
  private final Map<String, ResourceDefinition> definitions;
  private final TransitionOptions limits;
  private final Lane everywhere;
  private final Map<String, Lane> byNode = new HashMap<>();

  /** The actions of each node that wait for a slow stop, directly or through others. */
  private final SetMultimap<String, After> late = HashMultimap.create();

  /** The places that each operation of each resource has. */
  private final Multiset<After> held = HashMultiset.create();

  private boolean empty = true;

  Batch(SortedMap<String, NodeTracker.Entry> nodes, EffectiveResources effective) {
    this.nodes = nodes;
    this.definitions = effective.definitions();
    this.limits = effective.options().transition();
    this.everywhere = new Lane(limits.batchLimit());
  }

  /** Returns whether every action that was ordered is done. */
  boolean isEmpty() {
    return empty;
  }

  /** Counts an action that is ordered and not done. As on its node, a long stop takes no place. */
  void add(String node, Operation operation, String name) {
    empty = false;
    ResourceDefinition stopped = stopped(operation, name);
    if (stopped == null || !stopped.handling().longStop()) {
      held.add(new After(operation, InstanceName.resource(name)));
      everywhere.enter(InstanceName.resource(name));
      lane(node).enter(InstanceName.resource(name));
    }
  }

  /** Returns whether a new action may be ordered behind these others of its node. */
  boolean admits(ResourceAction action, List<After> after) {
    String id = InstanceName.resource(action.resource());
    boolean retry = lastAttempt(action) > 0;
    return everywhere.admits(id, retry)
        && lane(action.node()).admits(id, retry)
        && after.stream().noneMatch(first -> holdsUp(first, action));
  }

  /** Notes what an action in the orders waits for on its node. */
  void queue(ResourceAction action, List<After> after) {
    if (after.stream().anyMatch(first -> takesLong(action.node(), first))) {
      late.put(action.node(), new After(action.operation(), action.resource()));
    }
  }

  /** Behind a slow stop, an action would keep its place idle, and a start also its node. */
  private boolean holdsUp(After first, ResourceAction action) {
    return takesLong(action.node(), first)
        && (isLimited() || (action.activates() && !first.resource().equals(action.resource())));
  }

  private boolean takesLong(String node, After action) {
    ResourceDefinition stopped = stopped(action.operation(), action.resource());
    return (stopped != null && SlowStops.has(stopped)) || late.containsEntry(node, action);
  }

  /**
   * Returns the actions in the order in which they get places: first attempts before retries, and
   * the numbered instances of each resource in turn with the others. Their starts take turns with
   * their stops, or all shards of a node would be down before the first is back.
   */
  List<Action> inTurn(List<Action> actions) {
    if (!isLimited() && actions.size() <= OrderPlanner.ACTIONS_PER_WRITE) {
      return actions;
    }
    long[] turns = new long[actions.size()];
    Multiset<After> earlier = HashMultiset.create(held);
    List<Action> sorted = new ArrayList<>(actions);
    sorted.sort(
        Comparator.comparingLong(this::lastAttempt).thenComparing(one -> !one.after().isEmpty()));
    for (Action action : sorted) {
      if (action instanceof ResourceAction one && InstanceName.isNumbered(one.resource())) {
        String id = InstanceName.resource(one.resource());
        turns[one.id()] = earlier.add(new After(one.operation(), id), 1);
      }
    }
    // One retry does not yield to the further instances of others, which may be hundreds.
    int oldest =
        sorted.stream()
            .filter(one -> lastAttempt(one) > 0 && turns[one.id()] == 0)
            .mapToInt(Action::id)
            .findFirst()
            .orElse(-1);
    sorted.sort(
        Comparator.<Action, Boolean>comparing(one -> lastAttempt(one) > 0 && one.id() != oldest)
            .thenComparingLong(one -> turns[one.id()]));
    for (int i = 0; i < sorted.size(); i++) {
      turns[sorted.get(i).id()] = i;
    }
    // No action comes before what it waits for.
    for (Action action : actions) {
      action
          .after()
          .forEach(first -> turns[action.id()] = Math.max(turns[first], turns[action.id()]));
    }
    sorted.sort(
        Comparator.<Action>comparingLong(one -> turns[one.id()]).thenComparingInt(Action::id));
    return sorted;
  }

  /** Returns the token of the failed start that an action repeats on its node, or 0. */
  long lastAttempt(Action action) {
    NodeTracker.Entry entry = nodes.get(action.node());
    ResourceState state =
        entry != null && action instanceof ResourceAction one && one.activates()
            ? entry.facts().resources().get(one.resource())
            : null;
    return state == null || state.retry() == null ? 0 : state.token();
  }

  private boolean isLimited() {
    return limits.batchLimit() > 0 || limits.nodeActionLimit() > 0;
  }

  private Lane lane(String node) {
    return byNode.computeIfAbsent(node, any -> new Lane(limits.nodeActionLimit()));
  }

  private @Nullable ResourceDefinition stopped(Operation operation, String name) {
    return operation == Operation.STOP ? definitions.get(InstanceName.resource(name)) : null;
  }
}
