package io.pacekeeper.agents.host;

import io.pacekeeper.api.Notification.When;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What the instances on this host are told of their own operations. Agents do a part of their work
 * in the notification before one: that is where mariadb refuses further writes. So an instance
 * needs it even if its node or companion acts without a DC. Thread-safe.
 */
final class Announcements {
  private final String node;
  private final Set<Planned> announced = ConcurrentHashMap.newKeySet();

  Announcements(String node) {
    this.node = node;
  }

  /** Returns an instance with the variables of an operation. */
  Instance during(Instance instance, Operation operation, @Nullable CloneView peers) {
    return peers == null
        ? instance
        : instance.with(NotifyVariables.of(peers.listsFor(step(instance, operation))));
  }

  /** Returns the variables of a notification. */
  static Map<String, String> variables(Callback.Notify notify) {
    return NotifyVariables.of(
        Objects.requireNonNull(notify.lists(), "lists"),
        notify.notification().when(),
        notify.notification().operation());
  }

  /** An instance has had a notification. */
  void told(Instance instance, Callback.Notify notify) {
    Planned own = step(instance, notify.notification().operation());
    if (notify.notification().when() == When.BEFORE
        && Objects.requireNonNull(notify.lists()).steps().contains(own)) {
      announced.add(own);
    }
  }

  /**
   * Returns the variables of the notification that has to precede an operation, or null if the
   * instance had it.
   */
  @Nullable Map<String, String> missing(
      Instance instance, Operation operation, @Nullable CloneView peers) {
    Planned own = step(instance, operation);
    if (announced.remove(own) || !instance.isNotified()) {
      return null;
    }
    CloneView view =
        peers == null ? alone(instance, operation == Operation.DEMOTE, List.of()) : peers;
    return NotifyVariables.of(view.listsFor(own), When.BEFORE, operation);
  }

  /**
   * Returns the view of a replica that restarts. Only then does pgsqlms repair one that has
   * crashed.
   */
  CloneView restartOf(Instance instance) {
    return alone(
        instance, false, List.of(step(instance, Operation.STOP), step(instance, Operation.START)));
  }

  /** An instance has stopped, or has got a new role. */
  void forget(Instance instance) {
    announced.removeIf(step -> step.name().equals(instance.name()));
  }

  private CloneView alone(Instance instance, boolean promoted, List<Planned> planned) {
    return new CloneView(List.of(new Peer(instance.name(), node, 1, promoted ? 1 : 0)), planned);
  }

  private Planned step(Instance instance, Operation operation) {
    return new Planned(operation, instance.name(), node);
  }
}
