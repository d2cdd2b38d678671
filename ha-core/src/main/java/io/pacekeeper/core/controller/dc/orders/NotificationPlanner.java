package io.pacekeeper.core.controller.dc.orders;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells nodes which instances of their clones are active and what is planned for them, and holds
 * those actions back until every active instance has been notified.
 */
final class NotificationPlanner {
  /**
   * The limit of instances times receiving nodes, of all clones: one transaction writes all views.
   */
  private static final int MAX_ENTRIES = 2_500;

  /** The same for the clones whose views also have their transition. */
  private static final int MAX_TRANSITION_ENTRIES = 1_000;

  /** An instance that is or may be active. */
  private record Place(String name, String node, ResourceState state, NodeTracker.Entry entry) {}

  private final SortedMap<String, NodeTracker.Entry> nodes;

  /** By node, and then by clone. */
  private final Map<String, SortedMap<String, CloneView>> views = new HashMap<>();

  /** For each clone with notifications, whether all active instances know what is planned. */
  private final Map<String, Boolean> informed = new HashMap<>();

  /** The clones whose promotions wait for a start that is under way. */
  private final Set<String> starting = new HashSet<>();

  private final Set<String> outdated = new HashSet<>();
  private final List<String> tooLarge = new ArrayList<>();
  private int entries;
  private int transitionEntries;

  private final List<String> withoutTransition = new ArrayList<>();

  NotificationPlanner(
      Transition transition,
      SortedMap<String, NodeTracker.Entry> nodes,
      EffectiveResources effective) {
    this.nodes = nodes;
    for (ResourceDefinition definition : effective.definitions().values()) {
      if (definition.handling().notifyTimeout() != null) {
        plan(definition, transition);
      }
    }
  }

  private void plan(ResourceDefinition definition, Transition transition) {
    String clone = definition.id();
    boolean external = definition.agent() != null;
    List<Place> places = places(clone);
    SortedMap<String, NodeTracker.Entry> receivers = new TreeMap<>();
    for (Place place : places) {
      Phase phase = place.state().phase();
      if ((phase == Phase.STARTED || (external && phase == Phase.FAILED))
          && place.entry().facts().membership() == Membership.ONLINE) {
        receivers.put(place.node(), place.entry());
      }
    }
    Map<String, CloneView> ofStarts = external ? viewsOfStarts(clone, places) : Map.of();
    if (ofStarts.values().stream().anyMatch(NotificationPlanner::precedesPromotion)) {
      starting.add(clone);
    }
    if (places.stream().anyMatch(one -> ofStarts.containsKey(one.node()) && hasLastingScore(one))) {
      // It may be the only one with the last writes, so an election must not leave it out.
      starting.add(clone);
    }
    CloneView last = lastView(clone);
    CloneView next =
        new CloneView(
            active(places, last),
            planned(clone, transition, true),
            external ? planned(clone, transition, false) : List.of());
    Set<String> readers = new HashSet<>(receivers.keySet());
    if (external) {
      // An agent also gets the lists for a start, and for the stop of what has failed.
      next.planned().forEach(step -> readers.add(step.node()));
    }
    int size =
        Sets.union(readers, ofStarts.keySet()).size()
            * Math.max(next.active().size(), next.planned().size());
    if (entries + size > MAX_ENTRIES) {
      tooLarge.add(clone);
      return;
    }
    entries += size;
    CloneView view =
        external && hasRoomForTransition(definition, size)
            ? withTransition(next, last, places)
            : next;
    informed.put(clone, true);
    ofStarts.forEach(
        (node, told) -> views.computeIfAbsent(node, any -> new TreeMap<>()).put(clone, told));
    readers.forEach(node -> views.computeIfAbsent(node, any -> new TreeMap<>()).put(clone, view));
    receivers.forEach((node, entry) -> {
      OrdersDocument orders = entry.orders();
      ReportDocument report = entry.report();
      boolean sent = orders != null && view.equals(orders.clones().get(clone));
      if (!sent) {
        outdated.add(node);
      }
      if (!sent || !entry.consumed() || report == null || report.notifying().contains(clone)) {
        informed.put(clone, false);
      }
    });
  }

  private boolean hasRoomForTransition(ResourceDefinition definition, int size) {
    if (transitionEntries + size <= MAX_TRANSITION_ENTRIES) {
      transitionEntries += size;
      return true;
    }
    if (definition.isPromotable()) {
      withoutTransition.add(definition.id());
    }
    return false;
  }

  private static CloneView withTransition(CloneView view, CloneView last, List<Place> places) {
    Set<Planned> underWay = new HashSet<>();
    List<Planned> lost = new ArrayList<>();
    for (Place place : places) {
      Stage stage = place.state().promotion().stage();
      if (place.entry().facts().membership() == Membership.UNCLEAN) {
        // In an election, agents wait for each active instance that is not to stop.
        lost.add(new Planned(Operation.STOP, place.name(), place.node()));
      } else if (isStarting(place.state())) {
        underWay.add(new Planned(Operation.START, place.name(), place.node()));
      } else if (stage == Stage.PROMOTING || stage == Stage.UNKNOWN) {
        underWay.add(new Planned(Operation.PROMOTE, place.name(), place.node()));
      }
    }
    return new CloneView(
        view.active(),
        view.planned(),
        view.later(),
        CloneTransitions.next(last.transition(), view, underWay, lost));
  }

  private static boolean isStarting(ResourceState state) {
    return (state.phase() == Phase.STARTING
            || (state.phase() == Phase.UNKNOWN && !state.isUnprobed()))
        && !state.waitsToBegin();
  }

  /** Returns what the starts that are under way were told, by node. New orders repeat it. */
  private static Map<String, CloneView> viewsOfStarts(String clone, List<Place> places) {
    Map<String, CloneView> told = new HashMap<>();
    for (Place place : places) {
      OrdersDocument orders = place.entry().orders();
      CloneView view = orders == null ? null : orders.clones().get(clone);
      if (view != null
          && place.entry().facts().membership() == Membership.ONLINE
          && isStarting(place.state())) {
        told.put(place.node(), view);
      }
    }
    return told;
  }

  /**
   * As in Pacemaker, promotions follow starts: an agent that is starting cannot be notified. But a
   * start that has begun under a primary may hang without it, and must not hold up the failover.
   */
  private static boolean precedesPromotion(CloneView ofStart) {
    return ofStart.active().stream().allMatch(peer -> peer.promotion() == 0)
        || ofStart.later().stream().anyMatch(one -> one.operation() == Operation.PROMOTE);
  }

  private static boolean hasLastingScore(Place place) {
    NodeDocument node = place.entry().facts().node();
    return node != null && node.lastingScores().containsKey(place.name());
  }

  /** Returns whether orders only repeat the view that an earlier start was told. */
  private static boolean repeats(OrdersDocument orders, String node, CloneView view) {
    return orders.actions().stream()
        .filter(one -> one.operation() == Operation.START && one.token() < orders.number().token())
        .anyMatch(
            one -> view.planned().contains(new Planned(Operation.START, one.resource(), node)));
  }

  private boolean isNext(ResourceAction action) {
    return action.after().isEmpty()
        && !(action.operation() == Operation.PROMOTE
            && starting.contains(InstanceName.resource(action.resource())));
  }

  private List<Place> places(String clone) {
    List<Place> places = new ArrayList<>();
    nodes.forEach((node, entry) ->
        entry
            .facts()
            .resources()
            .forEach((name, state) -> {
              if (state.phase().isPossiblyActive() && InstanceName.resource(name).equals(clone)) {
                places.add(new Place(name, node, state, entry));
              }
            }));
    return places;
  }

  private CloneView lastView(String clone) {
    CloneView last = CloneView.EMPTY;
    OrderNumber newest = OrderNumber.NONE;
    for (Map.Entry<String, NodeTracker.Entry> node : nodes.entrySet()) {
      OrdersDocument orders = node.getValue().orders();
      CloneView view = orders == null ? null : orders.clones().get(clone);
      if (orders != null
          && view != null
          && orders.number().compareTo(newest) > 0
          && !repeats(orders, node.getKey(), view)) {
        last = view;
        newest = orders.number();
      }
    }
    return last;
  }

  /**
   * Returns the instances that notifications list as active or promoted. An instance is listed once
   * its start or promotion has succeeded, and until it has certainly stopped or been demoted.
   *
   * <p>An instance whose promotion has failed is not listed as promoted. Otherwise the PostgreSQL
   * agent {@code pgsqlms} would see the host as both promoted and about to be promoted, and would
   * skip its own election of the best replica.
   */
  private static List<Peer> active(List<Place> places, CloneView last) {
    List<Peer> active = new ArrayList<>();
    Set<Peer> known = new HashSet<>(last.active());
    last.active().forEach(peer -> known.add(new Peer(peer.name(), peer.node(), peer.token(), 0)));
    for (Place place : places) {
      ResourceState state = place.state();
      Stage stage = state.promotion().stage();
      boolean healthy = state.phase() == Phase.STARTED;
      Peer started = new Peer(place.name(), place.node(), state.token(), 0);
      Peer promoted =
          new Peer(place.name(), place.node(), state.token(), state.promotion().token());
      if (place.entry().unknown() || state.isUnprobed()) {
        last.active().stream()
            .filter(peer -> peer.node().equals(place.node()))
            .forEach(active::add);
      } else if ((healthy && stage == Stage.PROMOTED)
          || (stage.isPossiblyPromoted() && known.contains(promoted))) {
        active.add(promoted);
      } else if (healthy || known.contains(started)) {
        active.add(started);
      }
    }
    return active;
  }

  private List<Planned> planned(String clone, Transition transition, boolean next) {
    List<Planned> planned = new ArrayList<>();
    for (Transition.Action action : transition.actions()) {
      if (action instanceof ResourceAction it
          && isNext(it) == next
          && InstanceName.resource(it.resource()).equals(clone)) {
        planned.add(new Planned(it.operation(), it.resource(), it.node()));
      }
    }
    return planned;
  }

  /** Returns whether a new action may be ordered now. */
  boolean allows(ResourceAction action) {
    Boolean known = informed.get(InstanceName.resource(action.resource()));
    return known == null || (known && isNext(action));
  }

  /** Returns whether a node needs new orders, because its instances have something to learn. */
  boolean changes(String node) {
    return outdated.contains(node);
  }

  /** Returns what new orders of a node say about clones. */
  SortedMap<String, CloneView> views(String node) {
    return views.getOrDefault(node, ImmutableSortedMap.of());
  }

  /** Returns a warning if clones are too large for notifications, and otherwise null. */
  @Nullable String warning() {
    if (tooLarge.isEmpty() && !withoutTransition.isEmpty()) {
      return "the agents of %s cannot tell a switchover from a failover, because instances times nodes exceed %s: lower clone-max"
          .formatted(String.join(", ", withoutTransition), MAX_TRANSITION_ENTRIES);
    }
    return tooLarge.isEmpty()
        ? null
        : "no notifications are sent for %s, because instances times nodes exceed %s: lower clone-max"
            .formatted(String.join(", ", tooLarge), MAX_ENTRIES);
  }
}
