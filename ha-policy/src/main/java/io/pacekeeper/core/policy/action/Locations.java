package io.pacekeeper.core.policy.action;

import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the node to which a resource, group or clone has been assigned. */
public final class Locations {
  private Locations() {}

  /** Returns the future node of a resource if there is exactly one. */
  public static @Nullable WorkingNode assigned(WorkingResource resource) {
    if (resource instanceof WorkingPrimitive) {
      return resource.assigned();
    }
    Set<WorkingNode> nodes = new LinkedHashSet<>();
    collect(resource, nodes);
    return nodes.size() == 1 ? nodes.iterator().next() : null;
  }

  private static void collect(WorkingResource resource, Set<WorkingNode> nodes) {
    for (WorkingResource child : resource.children()) {
      collect(child, nodes);
    }
    if (resource.children().isEmpty() && resource.assigned() != null) {
      nodes.add(resource.assigned());
    }
  }
}
