package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.constraint.ColocationLists;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Reason.Kind;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rules out nodes that have too little capacity for a resource and everything that must run with
 * it.
 *
 * <p>Example: {@code db} and {@code web} need 3 GB each and must run together. For {@code db} a
 * node with 4 GB free is ruled out, although {@code db} alone would fit. If no node has room for
 * both, only the needs of {@code db} count.
 */
final class CapacityBans {
  private final List<WorkingNode> nodes;
  private final ColocationLists lists;
  private final Capacity capacity;
  private final HashOrder hashOrder;
  private final SharedRoom room;
  private final @Nullable Reasons reasons;

  CapacityBans(
      WorkingSet working,
      ColocationLists lists,
      Capacity capacity,
      HashOrder hashOrder,
      SharedRoom room) {
    this.room = room;
    this.nodes = working.nodes();
    this.lists = lists;
    this.capacity = capacity;
    this.hashOrder = hashOrder;
    this.reasons = working.reasons();
  }

  /**
   * Rules out nodes for a primitive.
   *
   * @return the node with the most capacity left, if no node has room for everything; otherwise
   *     null
   */
  @Nullable WorkingNode apply(WorkingPrimitive primitive) {
    if (!capacity.counts() || !capacity.anythingNeeded()) {
      return null;
    }
    Set<WorkingResource> bound = boundTo(primitive);
    int[] needed = capacity.nothing();
    for (WorkingResource resource : bound) {
      if (resource.has(ResourceFlag.PROVISIONAL)) {
        addNeeds(resource, bound, needed);
      }
    }
    AllowedNodes table = primitive.allowed();
    boolean anyFits = false;
    int maxFree = NodeOrder.NOWHERE;
    int[] walk = hashOrder.ascending(table);
    for (int node : walk) {
      if (usable(table, node)) {
        anyFits |= capacity.fits(node, needed);
        if (maxFree == NodeOrder.NOWHERE || capacity.compare(node, maxFree) < 0) {
          maxFree = node;
        }
      }
    }
    if (!anyFits) {
      needed = capacity.nothing();
      capacity.addNeeds(needed, primitive);
    }
    for (int node : walk) {
      if (usable(table, node) && !capacity.fits(node, needed)) {
        table.put(node, -Score.INFINITY);
        if (reasons != null) {
          String shortage = capacity.shortage(node, needed);
          reasons.add(primitive, node, Kind.CAPACITY, shortage, -Score.INFINITY);
        }
      }
    }
    room.narrow(primitive, needed, bound);
    return anyFits || maxFree == NodeOrder.NOWHERE ? null : nodes.get(maxFree);
  }

  private boolean usable(AllowedNodes table, int node) {
    return table.contains(node) && table.score(node) >= 0 && nodes.get(node).available();
  }

  /**
   * Collects everything that must be on the same node, in both directions of mandatory colocations.
   */
  private Set<WorkingResource> boundTo(WorkingPrimitive origin) {
    Set<WorkingResource> bound = new LinkedHashSet<>();
    Deque<WorkingResource> open = new ArrayDeque<>();
    open.push(origin);
    while (!open.isEmpty()) {
      WorkingResource resource = open.pop();
      if (bound.add(resource)) {
        addBoundTo(resource, origin, open);
      }
    }
    return bound;
  }

  private void addBoundTo(
      WorkingResource resource, WorkingResource origin, Deque<WorkingResource> open) {
    if (resource instanceof WorkingGroup group) {
      boolean whole = group.colocated() || group.parent() instanceof WorkingClone;
      for (WorkingPrimitive member : group.children()) {
        if (whole || member == group.children().get(0)) {
          open.push(member);
        }
      }
      if (whole) {
        return; // The members have the colocations of the group.
      }
    }
    for (Colocation colocation : lists.thisWith(resource)) {
      WorkingResource primary = colocation.primary();
      if (primary != origin
          && isMandatory(colocation)
          && ColocationEffects.bindsLocation(resource, primary, colocation)) {
        open.push(primary);
      }
    }
    for (Colocation colocation : lists.withThis(resource)) {
      WorkingResource dependent = colocation.dependent();
      if (dependent != origin
          && !(isInstance(resource) && !isInstance(dependent))
          && isMandatory(colocation)
          && ColocationEffects.bindsLocation(dependent, resource, colocation)) {
        open.push(dependent);
      }
    }
  }

  private static boolean isInstance(WorkingResource resource) {
    return resource instanceof WorkingClone;
  }

  private static boolean isMandatory(Colocation colocation) {
    return colocation.score() >= Score.INFINITY;
  }

  private void addNeeds(WorkingResource resource, Set<WorkingResource> bound, int[] needed) {
    if (!resource.has(ResourceFlag.PROVISIONAL)) {
      return;
    }
    if (resource instanceof WorkingPrimitive primitive) {
      capacity.addNeeds(needed, primitive);
    } else if (resource instanceof WorkingGroup group) {
      addNeedsOfGroup(group, bound, needed);
    } else {
      addNeedsOfClone(resource, bound, needed);
    }
  }

  private void addNeedsOfGroup(WorkingGroup group, Set<WorkingResource> bound, int[] needed) {
    boolean whole = group.colocated() || group.parent() instanceof WorkingClone;
    for (WorkingPrimitive member : group.children()) {
      if ((whole || member == group.children().get(0)) && !bound.contains(member)) {
        addNeeds(member, bound, needed);
      }
    }
  }

  private void addNeedsOfClone(WorkingResource clone, Set<WorkingResource> bound, int[] needed) {
    boolean listed = false;
    for (WorkingResource instance : clone.children()) {
      if (bound.contains(instance)) {
        listed = true;
        continue;
      }
      for (WorkingResource member : instance.children()) {
        if (bound.contains(member)) {
          listed = true;
          addNeeds(instance, bound, needed);
          break;
        }
      }
    }
    if (!listed && !clone.children().isEmpty()) {
      addNeeds(clone.children().get(0), bound, needed);
    }
  }
}
