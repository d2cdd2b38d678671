package io.pacekeeper.agents.host;

import io.pacekeeper.api.Notification;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Puts a notification into the meta attributes that Pacemaker passes to the instances of a clone.
 */
final class NotifyVariables {
  private NotifyVariables() {}

  static Map<String, String> of(String resource, Notification notification) {
    Map<String, String> meta = new TreeMap<>();
    String operation = notification.operation().name().toLowerCase(Locale.ROOT);
    meta.put("notify_type", notification.when() == Notification.When.BEFORE ? "pre" : "post");
    meta.put("notify_operation", operation);
    List<Notification.Instance> unpromoted = new ArrayList<>(notification.active());
    unpromoted.removeAll(notification.promoted());
    Map<String, List<Notification.Instance>> lists = new TreeMap<>();
    List.of("start", "stop", "promote", "demote").forEach(name -> lists.put(name, List.of()));
    lists.put(operation, notification.affected());
    lists.put("active", notification.active());
    List.of("promoted", "master").forEach(name -> lists.put(name, notification.promoted()));
    List.of("unpromoted", "slave").forEach(name -> lists.put(name, unpromoted));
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
