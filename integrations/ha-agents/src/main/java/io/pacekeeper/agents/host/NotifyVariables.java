package io.pacekeeper.agents.host;

import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The meta attributes in which Pacemaker tells the instances of a clone about each other. */
final class NotifyVariables {
  private final Map<String, String> meta = new TreeMap<>();

  private NotifyVariables(CloneTransition lists) {
    for (Operation operation :
        List.of(Operation.START, Operation.STOP, Operation.PROMOTE, Operation.DEMOTE)) {
      put(word(operation), lists.stepsOf(operation), Planned::node, Planned::name);
    }
    put(lists, peer -> true, "active");
    put(lists, peer -> peer.promotion() != 0, "promoted", "master");
    put(lists, peer -> peer.promotion() == 0, "unpromoted", "slave");
  }

  /** Returns the variables of a start, stop, promotion or demotion. */
  static Map<String, String> of(CloneTransition lists) {
    return new NotifyVariables(lists).meta;
  }

  /** Returns the variables of a notification. */
  static Map<String, String> of(
      CloneTransition lists, Notification.When when, Operation operation) {
    Map<String, String> meta = of(lists);
    meta.put("notify_type", when == Notification.When.BEFORE ? "pre" : "post");
    meta.put("notify_operation", word(operation));
    return meta;
  }

  private void put(CloneTransition lists, Predicate<Peer> which, String... names) {
    for (String name : names) {
      put(name, lists.active().stream().filter(which).toList(), Peer::node, Peer::name);
    }
  }

  private <T> void put(
      String list, List<T> entries, Function<T, String> node, Function<T, String> name) {
    meta.put("notify_" + list + "_uname", join(entries, node));
    meta.put(
        "notify_" + list + "_resource", join(entries, name.andThen(NotifyVariables::numbered)));
  }

  private static String numbered(String name) {
    return InstanceName.of(InstanceName.resource(name), InstanceName.instance(name));
  }

  private static String word(Operation operation) {
    return operation.name().toLowerCase(Locale.ROOT);
  }

  /** Pacemaker passes a space for an empty list, and agents compare with that. */
  private static <T> String join(List<T> entries, Function<T, String> word) {
    return entries.isEmpty() ? " " : entries.stream().map(word).collect(Collectors.joining(" "));
  }
}
