package io.pacekeeper.api;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.status.Warning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Warns of monitors that cannot fail. The warning is only an event: such a service may well work,
 * and a warning in the status would degrade the health.
 */
@ToolApi
public final class EmptyMonitors {
  private static final int MAX_NAMED = 10;

  private EmptyMonitors() {}

  /** Publishes at most one event, so that many resources do not fill the queue of events. */
  public static void warnOf(
      Collection<Resource> resources, String node, Consumer<? super ClusterEvent> events) {
    List<String> ids = new ArrayList<>();
    for (Resource resource : resources) {
      if (resource.hasEmptyMonitor()) {
        ids.add(resource.id());
      }
    }
    if (!ids.isEmpty()) {
      int more = Math.max(0, ids.size() - MAX_NAMED);
      String text =
          "the monitor of %s%s checks nothing: give whileOpen a check as its third argument"
              .formatted(
                  String.join(", ", ids.subList(0, ids.size() - more)),
                  more == 0 ? "" : " and " + more + " more");
      events.accept(new ClusterEvent.Warned(node, text, Warning.Kind.CONFIGURATION));
    }
  }
}
