package io.pacekeeper.runtime.operation;

import com.google.common.base.Ascii;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Warns of the first few ids that the application asks for, and that the node has never had. */
final class UnknownIds {
  private static final int MAX_WARNINGS = 10;

  /** An application that removes more resources than this may ask for any id on purpose. */
  private static final int MAX_REMOVALS = 100;

  private static final int MAX_LENGTH = 128;

  private final String node;

  /** The ids and groups that the node has had, and the ids of the warnings. */
  private final Set<String> known = ConcurrentHashMap.newKeySet();

  private final AtomicInteger warningsLeft = new AtomicInteger(MAX_WARNINGS);
  private long removals;

  UnknownIds(String node) {
    this.node = node;
  }

  /** Call it before the node has the resource. */
  void add(ResourceDefinition resource) {
    if (warningsLeft.get() <= 0) {
      return;
    }
    known.add(resource.id());
    GroupMembership group = resource.group();
    if (group != null) {
      known.add(group.name());
    }
  }

  /** Counts a removal. After too many, the warnings end, so that no more ids have to be kept. */
  void removed() {
    if (++removals > MAX_REMOVALS) {
      warningsLeft.set(0);
    }
  }

  void asked(String name, Consumer<? super ClusterEvent> events) {
    String id = InstanceName.resource(name);
    if (warningsLeft.get() > 0
        && !known.contains(id)
        && known.add(id)
        && warningsLeft.getAndDecrement() > 0) {
      String text =
          "the application asks whether %s is active, but this node has never had such a resource: correct the id, or add the resource"
              .formatted(Ascii.truncate(id, MAX_LENGTH, "..."));
      events.accept(new ClusterEvent.Warned(node, text, Warning.Kind.CONFIGURATION));
    }
  }
}
