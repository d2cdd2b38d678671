package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells this node's instances of clones what has changed since they were last told. The orders say
 * how things are, not what happened, so a new DC needs no memory of what the last one sent.
 */
final class Notifier {
  /** What one activation of an instance has been told, and is to be told. */
  private static final class Receiver {
    final LocalResource service;
    final long token;
    final Deque<Callback.Notify> queue = new ArrayDeque<>();
    CloneView told;
    CloneView newest = CloneView.EMPTY;

    Receiver(LocalResource service, CloneView told) {
      this.told = told;
      this.service = service;
      this.token = service.token();
    }

    boolean isGone() {
      return service.token() != token || !service.isPossiblyActive();
    }

    boolean listens() {
      // Agents repair a crashed database when they hear that it is to restart.
      boolean failedAgent = service.phase() == Phase.FAILED && service.probes.isExternal();
      return (service.phase() == Phase.STARTED || failedAgent)
          && !service.isToStop()
          && !service.isStopping();
    }

    List<Callback.Notify> news() {
      return service.probes.isExternal()
          ? AgentNotifications.between(told, newest)
          : CloneChanges.between(told, newest).stream()
              .map(one -> new Callback.Notify(one, null))
              .toList();
    }
  }

  private final LocalResourceTable table;
  private final SortedMap<String, Receiver> receivers = new TreeMap<>();

  /** What external agents have learned from the lists of their starts, by instance. */
  private final Map<String, CloneView> toldAtStart = new HashMap<>();

  private SortedSet<String> notifying = new TreeSet<>();

  Notifier(LocalResourceTable table) {
    this.table = table;
  }

  /** Takes in the views of new orders. */
  void order(Map<String, CloneView> views) {
    table.clones = views;
    receivers.values().removeIf(Receiver::isGone);
    for (CloneView view : views.values()) {
      for (Peer peer : view.active()) {
        LocalResource service = table.services.get(peer.name());
        if (peer.node().equals(table.node) && service != null && service.token() == peer.token()) {
          receivers.computeIfAbsent(
                      service.id,
                      id -> new Receiver(service, toldAtStart.getOrDefault(id, CloneView.EMPTY)))
                  .newest =
              view;
          toldAtStart.remove(service.id);
        }
      }
    }
  }

  /** A start begins. */
  void starts(LocalResource service) {
    toldAtStart.keySet().retainAll(table.services.keySet());
    CloneView view = table.clones.get(service.resource);
    if (view != null && service.probes.isExternal()) {
      toldAtStart.put(service.id, view);
    } else {
      toldAtStart.remove(service.id);
    }
  }

  /** Passes the next notification to each instance that is not busy. */
  void advance(Moment now, Conditions given) {
    receivers.values().removeIf(Receiver::isGone);
    SortedSet<String> behind = new TreeSet<>();
    for (Receiver receiver : receivers.values()) {
      Duration timeout = given.definition(receiver.service).handling().notifyTimeout();
      if (receiver.listens()) {
        // The orders can arrive before the configuration that they follow from.
        tell(receiver, timeout == null ? OperationDefinition.DEFAULT_TIMEOUT : timeout, now, given);
        if (!receiver.queue.isEmpty()) {
          behind.add(receiver.service.resource);
        }
      }
    }
    if (!behind.equals(notifying)) {
      notifying = behind;
      table.markChanged();
    }
  }

  private void tell(Receiver receiver, Duration timeout, Moment now, Conditions given) {
    LocalResource service = receiver.service;
    if (receiver.told.equals(CloneView.EMPTY)
        && receiver.token == LocalResource.FOUND
        && given.leftAlone().apply(given.definition(service))) {
      // It has missed nothing, and old news would make its agent set up the replication anew.
      receiver.told = new CloneView(receiver.newest.active(), List.of());
    }
    if (receiver.queue.isEmpty() && !receiver.told.equals(receiver.newest)) {
      receiver.queue.addAll(receiver.news());
      receiver.told = receiver.newest;
    }
    Callback.Notify next = receiver.queue.peek();
    if (next != null
        && service.call() == null
        && given.mayBegin()
        && table.hasRoomFor(Operation.MONITOR)) {
      table.run(
          service,
          next,
          timeout,
          OperationStarter.grant(service, given, service.isPromoted()),
          "notification",
          now);
    }
  }

  /** An instance has been told. As in Pacemaker, a failure changes nothing. */
  void told(LocalResource service, @Nullable String failure) {
    Receiver receiver = receivers.get(service.id);
    if (receiver != null) {
      receiver.queue.poll();
    }
    if (failure != null) {
      table.out.publish(
          new ClusterEvent.Warned(
              table.node,
              "a notification of " + service.id + " failed, and the cluster goes on: " + failure,
              Warning.Kind.RESOURCE));
    }
  }

  /** Returns the clones whose instances have not been told everything yet. */
  SortedSet<String> notifying() {
    return notifying;
  }

  void clear() {
    receivers.clear();
    toldAtStart.clear();
    table.clones = Map.of();
    notifying = new TreeSet<>();
  }
}
