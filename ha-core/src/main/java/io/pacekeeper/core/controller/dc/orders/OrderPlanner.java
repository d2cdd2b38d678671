package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns a transition into orders. Each node gets those actions that do not depend on another node,
 * with the dependencies between them. Actions that wait for another node are ordered later, when
 * that node has reported.
 *
 * <p>{@link DelayedActions} calls it, for a decision of the DC or for a succession plan. It returns
 * the new {@code orders/<node>}, and writes nothing itself.
 */
public final class OrderPlanner {
  /**
   * How many actions one transaction orders at most, so that it stays far below the store's size
   * limit.
   */
  static final int ACTIONS_PER_WRITE = 2000;

  private final SortedMap<String, NodeTracker.Entry> nodes;
  private final OrderNumber number;
  private final Map<String, ResourceDefinition> definitions;
  private final Batch batch;
  private final MigrationPlanner migrations;
  private final NotificationPlanner notifications;
  private final RestartNotes restarts;
  private final Set<String> asked;

  /** The actions that these orders hold, by their id. */
  private final Map<Integer, ResourceAction> here = new HashMap<>();

  private final SortedMap<String, List<OrderedAction>> released = new TreeMap<>();
  private final SortedMap<String, Integer> added = new TreeMap<>();
  private final Map<String, Map<After, OrderedAction>> before = new HashMap<>();

  /**
   * Plans the orders of a transition.
   *
   * @param nodes what is known of the nodes
   * @param number the number that new orders get
   * @param effective what the cluster runs, and its options
   * @param delayed the ids of the actions that are not ordered now, unless they were before
   * @param asked the nodes that get orders even if nothing in them is new
   */
  OrderPlanner(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      OrderNumber number,
      EffectiveResources effective,
      Set<Integer> delayed,
      Set<String> asked) {
    this.asked = Set.copyOf(asked);
    this.nodes = nodes;
    this.number = number;
    this.definitions = effective.definitions();
    this.batch = new Batch(nodes, effective);
    this.migrations =
        new MigrationPlanner(transition, nodes, effective.options().transition().migrationLimit());
    this.notifications = new NotificationPlanner(transition, nodes, effective);
    this.restarts = new RestartNotes(transition, nodes, effective);
    nodes.forEach(this::countOpen);
    boolean countsCapacity = effective.options().placement().countsCapacity();
    int count = 0;
    for (Action action : batch.inTurn(transition.actions())) {
      if (!(action instanceof ResourceAction resourceAction) || count >= ACTIONS_PER_WRITE) {
        continue;
      }
      NodeTracker.Entry entry = nodes.get(action.node());
      List<After> after = inner(resourceAction);
      if (after == null || entry == null || entry.unknown() || entry.incarnation() == null) {
        continue;
      }
      if (known(resourceAction, entry) == null) {
        if (!batch.admits(resourceAction, after)
            || (countsCapacity
                && resourceAction.activates()
                && mayRestart(after, action.node(), entry, transition))
            || delayed.contains(action.id())
            || !migrations.allows(resourceAction)
            || !notifications.allows(resourceAction)) {
          continue;
        }
        batch.add(action.node(), resourceAction.operation(), resourceAction.resource());
      }
      batch.queue(resourceAction, after);
      here.put(action.id(), resourceAction);
      release(resourceAction, entry, after);
      count++;
    }
  }

  /** Returns the actions that an action waits for, or null if it depends on another node. */
  private @Nullable List<After> inner(ResourceAction action) {
    List<After> after = new ArrayList<>();
    for (int id : action.after()) {
      ResourceAction first = here.get(id);
      if (first == null || !first.node().equals(action.node()) || mayWaitForRun(action, first)) {
        return null;
      }
      after.add(new After(first.operation(), first.resource()));
    }
    return after;
  }

  /** Until it is ordered, the action's resource stays monitored, and the DC can change its mind. */
  private boolean mayWaitForRun(ResourceAction action, ResourceAction first) {
    ResourceDefinition definition = definitions.get(first.resource());
    return first.operation() == Operation.STOP
        && definition != null
        && definition.handling().job()
        && !action.resource().equals(first.resource());
  }

  /**
   * Returns whether one of these stops may free no room: earlier orders restart the instance, and
   * the node may get to that before it learns of the move.
   */
  private boolean mayRestart(
      List<After> after, String node, NodeTracker.Entry entry, Transition transition) {
    return after.stream()
        .filter(first ->
            first.operation() == Operation.STOP
                && !node.equals(transition.assignment().get(first.resource())))
        .map(first -> ordered(node, entry.orders(), Operation.START, first.resource()))
        .anyMatch(start -> start != null && isOpen(start, entry));
  }

  private void release(ResourceAction action, NodeTracker.Entry entry, List<After> after) {
    OrderedAction known = known(action, entry);
    String state =
        action.operation() == Operation.START ? migrations.take(action.resource()) : null;
    OrderedAction ordered =
        new OrderedAction(
            known == null ? number.token() : known.token(),
            action.operation(),
            action.resource(),
            after,
            action.reason(),
            action.locks(),
            known == null ? action.migrates() : known.migrates(),
            known == null ? state : known.state(),
            known == null ? action.whenIdle() : known.whenIdle());
    if (known == null) {
      added.merge(action.node(), 1, Integer::sum);
      migrations.count(action.node(), ordered);
      restarts.add(action);
    }
    released.computeIfAbsent(action.node(), node -> new ArrayList<>()).add(ordered);
  }

  /** Returns whether an action is in these orders. */
  boolean includes(ResourceAction action) {
    return here.containsKey(action.id());
  }

  /** Returns the token of the failed start that an action repeats on its node, or 0. */
  long lastAttempt(ResourceAction action) {
    return batch.lastAttempt(action);
  }

  /** Returns whether an action is in earlier orders, and is still to be done. */
  boolean wasOrdered(ResourceAction action) {
    NodeTracker.Entry entry = nodes.get(action.node());
    return entry != null && known(action, entry) != null;
  }

  /** Returns whether a node reports that a start or promotion still waits for another one. */
  boolean isWaiting(Operation operation, String node, String resource) {
    NodeTracker.Entry entry = nodes.get(node);
    if (entry == null || !entry.consumed()) {
      return false;
    }
    OrderedAction action = ordered(node, entry.orders(), operation, resource);
    return action != null
        && isOpen(action, entry)
        && action.after().stream()
            .filter(first ->
                first.operation() == Operation.START || first.operation() == Operation.PROMOTE)
            .map(first -> ordered(node, entry.orders(), first.operation(), first.resource()))
            .anyMatch(first -> first != null && isOpen(first, entry));
  }

  /** Returns whether some node is going to report, after these orders or after earlier ones. */
  boolean leadsToAnotherDecision() {
    return !batch.isEmpty()
        || nodes.entrySet().stream()
            .anyMatch(node -> hasNews(node.getKey()) || owesReport(node.getValue()));
  }

  private static boolean owesReport(NodeTracker.Entry entry) {
    ReportDocument report = entry.report();
    return entry.facts().membership() == Membership.ONLINE
        && report != null
        && ((entry.orders() != null && !entry.consumed()) || !report.notifying().isEmpty());
  }

  /** Returns what the administrator should know about these orders, or null. */
  public @Nullable String warning() {
    return notifications.warning();
  }

  /** Returns the same action from an earlier order, if it is still to be done. */
  private @Nullable OrderedAction known(ResourceAction action, NodeTracker.Entry entry) {
    OrderedAction known =
        ordered(action.node(), entry.orders(), action.operation(), action.resource());
    // A stop that may be refused cannot stand for one that may not.
    return known != null && isOpen(known, entry) && (action.whenIdle() || !known.whenIdle())
        ? known
        : null;
  }

  private void countOpen(String node, NodeTracker.Entry entry) {
    OrdersDocument orders = entry.orders();
    if (orders != null && entry.facts().membership() == Membership.ONLINE) {
      orders.actions().stream()
          .filter(action -> isOpen(action, entry) && !isDelayed(action, entry))
          .forEach(action -> batch.add(node, action.operation(), action.resource()));
    }
  }

  /** Returns whether a node waits with an action because of earlier failures or a run. */
  private static boolean isDelayed(OrderedAction action, NodeTracker.Entry entry) {
    ResourceState state = entry.facts().resources().get(action.resource());
    return state != null && (state.waitsToBegin() || state.isInRun());
  }

  static boolean isOpen(OrderedAction action, NodeTracker.Entry entry) {
    ResourceState state =
        entry.facts().resources().getOrDefault(action.resource(), ResourceState.STOPPED);
    return isStillToCome(action, state, entry.consumed());
  }

  /** Returns whether an action that was ordered earlier is still to be done. */
  private static boolean isStillToCome(OrderedAction known, ResourceState state, boolean consumed) {
    if (!consumed) {
      return true;
    }
    return switch (known.operation()) {
      case START -> isStartStillToCome(known, state);
      case STOP -> state.phase() == Phase.STOPPING;
      case PROMOTE -> isPromotionStillToCome(known, state.promotion());
      case DEMOTE -> state.promotion().stage() == Stage.DEMOTING;
      case MONITOR -> false;
    };
  }

  private static boolean isPromotionStillToCome(OrderedAction known, PromotionState state) {
    return switch (state.stage()) {
      case PROMOTING, UNKNOWN -> state.token() == known.token();
      case DEMOTING -> state.token() < known.token();
      default -> false;
    };
  }

  private static boolean isStartStillToCome(OrderedAction known, ResourceState state) {
    return switch (state.phase()) {
      case STARTING, UNKNOWN -> state.token() == known.token();
      case STOPPING -> state.token() < known.token();
      default -> false;
    };
  }

  private @Nullable OrderedAction ordered(
      String node, @Nullable OrdersDocument orders, Operation operation, String resource) {
    return before
        .computeIfAbsent(
            node,
            name -> {
              Map<After, OrderedAction> index = new HashMap<>();
              if (orders != null) {
                for (OrderedAction action : orders.actions()) {
                  index.put(new After(action.operation(), action.resource()), action);
                }
              }
              return index;
            })
        .get(new After(operation, resource));
  }

  /** Returns the orders that have to be written, by node: those with anything new in them. */
  public SortedMap<String, OrdersDocument> orders() {
    SortedMap<String, OrdersDocument> result = new TreeMap<>();
    for (Map.Entry<String, NodeTracker.Entry> node : nodes.entrySet()) {
      NodeTracker.Entry entry = node.getValue();
      String incarnation = entry.incarnation();
      if (incarnation == null || !hasNews(node.getKey())) {
        continue;
      }
      List<OrderedAction> actions = carriedOver(entry, released.get(node.getKey()));
      actions.addAll(migrations.kept(node.getKey()));
      result.put(
          node.getKey(),
          new OrdersDocument(
              incarnation,
              number,
              actions,
              unconfirmedStarts(entry, actions),
              unconfirmed(
                  entry,
                  actions,
                  Operation.PROMOTE,
                  state -> state.promotion().stage() == Stage.UNKNOWN),
              false,
              notifications.views(node.getKey()),
              entry.maxLease(),
              restarts.of(node.getKey())));
    }
    return result;
  }

  private boolean hasNews(String node) {
    return added.containsKey(node)
        || asked.contains(node)
        || migrations.changes(node)
        || restarts.isOutdated(node)
        || notifications.changes(node);
  }

  /** Returns the open actions of orders that were deleted or damaged, as new orders. */
  public static OrdersDocument again(
      NodeTracker.Entry entry, String incarnation, OrdersDocument lost, OrderNumber number) {
    return new OrdersDocument(
        incarnation,
        number,
        carriedOver(entry, null),
        lost.unconfirmed(),
        lost.unconfirmedPromotions(),
        false,
        lost.clones(),
        entry.maxLease(),
        lost.restarting());
  }

  /**
   * Keeps earlier actions that may not have begun, because a node drops every action that its new
   * orders do not repeat.
   */
  private static List<OrderedAction> carriedOver(
      NodeTracker.Entry entry, @Nullable List<OrderedAction> fresh) {
    List<OrderedAction> actions = new ArrayList<>(fresh == null ? List.of() : fresh);
    SortedSet<String> decided = new TreeSet<>();
    actions.forEach(action -> decided.add(action.resource()));
    OrdersDocument known = entry.orders();
    if (known != null) {
      for (OrderedAction action : known.actions()) {
        ResourceState state =
            entry.facts().resources().getOrDefault(action.resource(), ResourceState.STOPPED);
        if (!decided.contains(action.resource())
            && state.phase().isPossiblyActive()
            && isStillToCome(action, state, entry.consumed())) {
          actions.add(action);
        }
      }
    }
    return actions;
  }

  /** Leaves out what is unknown only because it is not probed: it would pass for ordered. */
  private static SortedSet<String> unconfirmedStarts(
      NodeTracker.Entry entry, List<OrderedAction> actions) {
    SortedSet<String> starts =
        unconfirmed(entry, actions, Operation.START, state -> state.phase() == Phase.UNKNOWN);
    if (!starts.isEmpty() && !entry.reading().unknown()) {
      OrdersDocument known = entry.orders();
      starts.retainAll(known == null ? Set.of() : known.unreported(new TreeMap<>()).keySet());
    }
    return starts;
  }

  /**
   * Returns the resources that an earlier order may have started or promoted, and that none of
   * these actions repeats.
   */
  private static SortedSet<String> unconfirmed(
      NodeTracker.Entry entry,
      List<OrderedAction> actions,
      Operation operation,
      Predicate<ResourceState> isOpen) {
    SortedSet<String> result = new TreeSet<>();
    if (!entry.consumed()) {
      entry
          .facts()
          .resources()
          .forEach((resource, state) -> {
            if (isOpen.test(state)) {
              result.add(resource);
            }
          });
      actions.forEach(action -> {
        if (action.operation() == operation) {
          result.remove(action.resource());
        }
      });
    }
    return result;
  }
}
