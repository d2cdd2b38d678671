package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Notification;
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
    final Deque<Notification> queue = new ArrayDeque<>();
    CloneView told = CloneView.EMPTY;
    CloneView newest = CloneView.EMPTY;

    Receiver(LocalResource service) {
      this.service = service;
      this.token = service.token();
    }

    boolean isGone() {
      return service.token() != token || !service.isPossiblyActive();
    }

    boolean listens() {
      return service.phase() == Phase.STARTED && !service.isToStop() && !service.isStopping();
    }
  }

  private final LocalResourceTable table;
  private final SortedMap<String, Receiver> receivers = new TreeMap<>();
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
          receivers.computeIfAbsent(service.id, id -> new Receiver(service)).newest = view;
        }
      }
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
      table.changed();
    }
  }

  private void tell(Receiver receiver, Duration timeout, Moment now, Conditions given) {
    LocalResource service = receiver.service;
    if (receiver.queue.isEmpty() && !receiver.told.equals(receiver.newest)) {
      receiver.queue.addAll(CloneChanges.between(receiver.told, receiver.newest));
      receiver.told = receiver.newest;
    }
    Notification next = receiver.queue.peek();
    if (next != null
        && service.run() == null
        && given.mayBegin()
        && table.hasRoomFor(Operation.MONITOR)) {
      table.run(
          service,
          new Callback.Notify(next),
          timeout,
          OperationStarter.right(service, given, service.isPromoted()),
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
    table.clones = Map.of();
    notifying = new TreeSet<>();
  }
}
