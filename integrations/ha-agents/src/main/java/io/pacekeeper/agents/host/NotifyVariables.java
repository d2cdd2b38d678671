package io.pacekeeper.agents.host;

import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The meta attributes in which Pacemaker tells the instances of a clone about each other. */
final class NotifyVariables {
  private NotifyVariables() {}

  /** Returns the variables of a start, stop, promotion or demotion. */
  static Map<String, String> of(AgentCall call) {
    CloneView view = call.peers();
    if (view == null) {
      return Map.of();
    }
    return variables(
        call,
        planned(view),
        instances(view.active().stream()),
        instances(view.active().stream().filter(peer -> peer.promotion() != 0)));
  }

  /** Returns the variables of a notification. */
  static Map<String, String> of(AgentCall call, Notification notification) {
    Map<String, List<Notification.Instance>> lists =
        planned(Objects.requireNonNullElse(call.peers(), CloneView.EMPTY));
    lists.put(word(notification.operation()), notification.affected());
    Map<String, String> meta =
        variables(call, lists, notification.active(), notification.promoted());
    meta.put("notify_type", notification.when() == Notification.When.BEFORE ? "pre" : "post");
    meta.put("notify_operation", word(notification.operation()));
    return meta;
  }

  private static Map<String, List<Notification.Instance>> planned(CloneView view) {
    Map<String, List<Notification.Instance>> lists = new TreeMap<>();
    for (Operation operation :
        List.of(Operation.START, Operation.STOP, Operation.PROMOTE, Operation.DEMOTE)) {
      lists.put(
          word(operation),
          Stream.concat(view.planned().stream(), view.later().stream())
              .filter(next -> next.operation() == operation)
              .map(next -> instance(next.name(), next.node()))
              .toList());
    }
    return lists;
  }

  private static List<Notification.Instance> instances(Stream<OrdersDocument.Peer> peers) {
    return peers.map(peer -> instance(peer.name(), peer.node())).toList();
  }

  private static Notification.Instance instance(String name, String node) {
    return new Notification.Instance(node, InstanceName.instance(name));
  }

  private static String word(Operation operation) {
    return operation.name().toLowerCase(Locale.ROOT);
  }

  private static Map<String, String> variables(
      AgentCall call,
      Map<String, List<Notification.Instance>> planned,
      List<Notification.Instance> active,
      List<Notification.Instance> promoted) {
    List<Notification.Instance> unpromoted = new ArrayList<>(active);
    unpromoted.removeAll(promoted);
    Map<String, List<Notification.Instance>> lists = new TreeMap<>(planned);
    lists.put("active", active);
    List.of("promoted", "master").forEach(name -> lists.put(name, promoted));
    List.of("unpromoted", "slave").forEach(name -> lists.put(name, unpromoted));
    String resource = call.definition().id();
    Map<String, String> meta = new TreeMap<>();
    lists.forEach(
        (name, instances) -> {
          meta.put("notify_" + name + "_uname", join(instances, Notification.Instance::node));
          meta.put(
              "notify_" + name + "_resource",
              join(instances, one -> InstanceName.of(resource, one.number())));
        });
    return meta;
  }

  /** Pacemaker passes a space for an empty list, and agents compare with that. */
  private static String join(
      List<Notification.Instance> instances, Function<Notification.Instance, String> word) {
    return instances.isEmpty()
        ? " "
        : instances.stream().map(word).collect(Collectors.joining(" "));
  }
}
