package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Notification.Instance;
import io.pacekeeper.api.Notification.When;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Turns the difference between two views of a clone into notifications. */
final class CloneChanges {
  private static final List<Operation> IN_ORDER =
      List.of(Operation.DEMOTE, Operation.STOP, Operation.START, Operation.PROMOTE);

  private CloneChanges() {}

  /** Returns what has happened, and then what is about to happen. */
  static List<Notification> between(CloneView before, CloneView now) {
    List<Notification> all = new ArrayList<>();
    add(all, When.AFTER, Operation.DEMOTE, only(promoted(before), promoted(now)), now);
    add(all, When.AFTER, Operation.STOP, only(started(before), started(now)), now);
    add(all, When.AFTER, Operation.START, only(started(now), started(before)), now);
    add(all, When.AFTER, Operation.PROMOTE, only(promoted(now), promoted(before)), now);
    for (Operation operation : IN_ORDER) {
      List<Instance> affected =
          now.planned().stream()
              .filter(next -> next.operation() == operation && !before.planned().contains(next))
              .map(next -> instance(next.name(), next.node()))
              .toList();
      add(all, When.BEFORE, operation, affected, now);
    }
    return all;
  }

  private static void add(
      List<Notification> all,
      When when,
      Operation operation,
      List<Instance> affected,
      CloneView now) {
    if (!affected.isEmpty()) {
      all.add(
          new Notification(
              when,
              operation,
              affected,
              only(now.active(), List.of()),
              only(promoted(now), List.of())));
    }
  }

  private static List<Peer> started(CloneView view) {
    return view.active().stream()
        .map(peer -> new Peer(peer.name(), peer.node(), peer.token(), 0))
        .toList();
  }

  private static List<Peer> promoted(CloneView view) {
    return view.active().stream().filter(peer -> peer.promotion() != 0).toList();
  }

  private static List<Instance> only(List<Peer> these, List<Peer> notThose) {
    Set<Peer> others = new HashSet<>(notThose);
    return these.stream()
        .filter(peer -> !others.contains(peer))
        .map(peer -> instance(peer.name(), peer.node()))
        .toList();
  }

  private static Instance instance(String name, String node) {
    return new Instance(node, InstanceName.instance(name));
  }
}
