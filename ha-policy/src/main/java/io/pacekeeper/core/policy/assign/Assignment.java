package io.pacekeeper.core.policy.assign;

import io.pacekeeper.core.policy.constraint.ColocationLists;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.ActionFlag;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives each resource its node. It is used again afterwards: if an instance turns out to have no
 * partner that it needs, its node is taken away.
 */
public final class Assignment {
  private static final int NOT_RUNNING = 7;

  private final WorkingSet working;
  private final ColocationLists lists;
  private final Capacity capacity;
  private final NodeOrder order;
  private final SharedRoom room;
  private final PrimitiveAssigner primitives;
  private final GroupAssigner groups;
  private final CloneAssigner clones;
  private final ResourceOrder resourceOrder;

  /**
   * Prepares an assignment.
   *
   * @param listing receives the scores; null if they are not needed
   */
  public Assignment(WorkingSet working, @Nullable ScoreListing listing) {
    this.working = working;
    this.capacity = new Capacity(working);
    HashOrder hashOrder = new HashOrder(working);
    this.order = new NodeOrder(working, capacity, hashOrder);
    this.lists = new ColocationLists(working);
    Preferences preferences = new Preferences(working, lists);
    ColocationEffects effects = new ColocationEffects(working, preferences, this);
    this.room = new SharedRoom(working, capacity, lists);
    CapacityBans bans = new CapacityBans(working, lists, capacity, hashOrder, room);
    this.primitives =
        new PrimitiveAssigner(working, this, order, preferences, effects, bans, listing);
    this.groups = new GroupAssigner(listing);
    PromotionAssigner promotions = new PromotionAssigner(working, preferences, effects, listing);
    this.clones = new CloneAssigner(working, this, preferences, promotions, listing);
    this.resourceOrder = new ResourceOrder(working, order, preferences);
  }

  /** Returns the colocations that count for each resource. */
  public ColocationLists lists() {
    return lists;
  }

  SharedRoom room() {
    return room;
  }

  /** Assigns every resource in order. If capacity counts, the order is made first. */
  public void run() {
    if (capacity.counts()) {
      resourceOrder.sort(working.resources());
    }
    if (primitives.unmanagedWithoutDevice()) {
      lists.treatAllAsUnmanaged();
    }
    for (WorkingResource resource : working.resources()) {
      working.beforeAssignment(resource);
      assign(resource, null, false);
    }
    working.beforeAssignment(null);
  }

  /**
   * Assigns a resource after everything that it depends on. Chains may be long, so this uses a
   * stack of its own.
   *
   * @param prefer the node to take if no other is better
   * @param trial whether the resource may be tried again, and so is not stopped yet without a node
   * @return the node; null for a clone, or if there is none
   */
  @Nullable WorkingNode assign(
      WorkingResource resource, @Nullable WorkingNode prefer, boolean trial) {
    Deque<AssignmentFrame> steps = new ArrayDeque<>();
    steps.push(new AssignmentFrame(resource, prefer, trial));
    WorkingNode node = null;
    while (!steps.isEmpty()) {
      AssignmentFrame step = steps.getFirst();
      if (step.reachesOptional()) {
        mergeDependents(step, true);
      }
      WorkingResource first = step.waitsFor();
      if (first != null) {
        boolean own = step.begun() && step.resource() instanceof WorkingPrimitive;
        steps.push(new AssignmentFrame(first, own ? null : step.prefer(), !own && step.trial()));
      } else if (!step.begun()) {
        if (!AssignmentFrame.isOpen(step.resource()) || !begin(step)) {
          node = steps.pop().resource().assigned();
        }
      } else if (!step.done()) {
        if (step.resource() instanceof WorkingPrimitive primitive) {
          primitives.follow(primitive, step.colocation());
        }
        step.advance();
      } else {
        node = end(steps.pop());
      }
    }
    return node;
  }

  /** Leaves the next choice of a node for a primitive to somebody else. */
  void setChooser(WorkingPrimitive primitive, PrimitiveAssigner.Chooser chooser) {
    primitives.setChooser(primitive, chooser);
  }

  /** Marks a resource as being assigned; returns whether there is anything to assign. */
  private boolean begin(AssignmentFrame step) {
    if (step.resource() instanceof WorkingGroup group && group.children().isEmpty()) {
      group.clear(ResourceFlag.PROVISIONAL);
      return false;
    }
    if (step.resource() instanceof WorkingClone clone) {
      clones.prepare(clone);
    }
    step.begin(lists);
    if (step.resource() instanceof WorkingGroup group) {
      groups.prepare(group);
    }
    return true;
  }

  private void mergeDependents(AssignmentFrame step, boolean mandatory) {
    if (step.resource() instanceof WorkingPrimitive primitive) {
      primitives.mergeDependents(primitive, step.withThis(), mandatory);
    }
  }

  private @Nullable WorkingNode end(AssignmentFrame step) {
    WorkingResource resource = step.resource();
    WorkingNode node =
        switch (resource) {
          case WorkingPrimitive primitive -> {
            mergeDependents(step, false);
            primitives.choose(primitive, step.prefer(), step.trial());
            yield primitive.assigned();
          }
          case WorkingGroup group -> {
            groups.settle(group);
            yield group.colocated() ? step.node() : null;
          }
          case WorkingClone clone -> {
            clones.assign(clone);
            yield null;
          }
        };
    resource.clear(ResourceFlag.ASSIGNING);
    return node;
  }

  /**
   * Assigns a node, or none if that node cannot be used.
   *
   * @param force whether to take the node whatever its score and state
   * @param trial whether the resource may be tried again, and so is not stopped yet without a node
   * @return whether the resource has a node now
   */
  boolean finish(
      WorkingResource resource, @Nullable WorkingNode node, boolean force, boolean trial) {
    if (!(resource instanceof WorkingPrimitive primitive)) {
      return false;
    }
    WorkingNode chosen = node;
    int score = 0;
    if (node != null) {
      score = force ? node.baseScore() : primitive.allowed().score(node.index());
      if (!force && (score < 0 || !node.available())) {
        chosen = null;
      }
    }
    unassign(primitive);
    primitive.clear(ResourceFlag.PROVISIONAL);
    if (chosen == null) {
      if (!trial) {
        leaveUnassigned(primitive);
      }
      return false;
    }
    primitive.setAssigned(chosen, score);
    chosen.setResourceCount(chosen.resourceCount() + 1);
    capacity.consume(chosen.index(), primitive);
    return true;
  }

  /**
   * Takes the nodes of a resource and its members away for good, so that they stop.
   *
   * @return whether any had a node
   */
  public boolean drop(WorkingResource resource) {
    if (resource instanceof WorkingPrimitive) {
      boolean had = resource.assigned() != null;
      finish(resource, null, true, false);
      return had;
    }
    boolean had = false;
    for (WorkingResource child : resource.children()) {
      had |= drop(child);
    }
    return had;
  }

  /** Returns the capacity that a primitive has taken, so that it can be assigned again. */
  void unassign(WorkingPrimitive primitive) {
    WorkingNode before = primitive.assigned();
    if (before == null) {
      return;
    }
    primitive.set(ResourceFlag.PROVISIONAL);
    primitive.setAssigned(null, 0);
    before.setResourceCount(before.resourceCount() - 1);
    capacity.release(before.index(), primitive);
  }

  /** Changes the actions that were planned for the primitive into stopping it. */
  private static void leaveUnassigned(WorkingPrimitive primitive) {
    primitive.setNextRole(Role.STOPPED);
    for (Action action : primitive.actions()) {
      if (action.task().equals(Task.STOP)) {
        action.clear(ActionFlag.OPTIONAL);
      } else if (action.task().equals(Task.START)) {
        action.clear(ActionFlag.RUNNABLE);
      } else if (action.interval() > 0 && !isExpectedInactive(action)) {
        action.clear(ActionFlag.RUNNABLE);
      }
    }
  }

  private static boolean isExpectedInactive(Action action) {
    Integer expected = action.expectedResult();
    return expected != null && expected == NOT_RUNNING;
  }

  /**
   * Returns the instance of a clone on the node of a resource. If the resource has no node, this is
   * the instance on the best of its allowed nodes; null if there is none.
   *
   * @param role the role that the instance must have; UNKNOWN for any
   * @param current whether to compare present places and roles instead of future ones
   */
  public @Nullable WorkingResource compatibleInstance(
      WorkingResource resource, WorkingClone clone, Role role, boolean current) {
    WorkingNode place = current ? resource.activeOn() : resource.place();
    if (place != null) {
      return instanceOn(clone, place, role, current);
    }
    for (WorkingNode node : sortedNodes(resource)) {
      WorkingResource instance = instanceOn(clone, node, role, current);
      if (instance != null) {
        return instance;
      }
    }
    return null;
  }

  private static @Nullable WorkingResource instanceOn(
      WorkingClone clone, WorkingNode node, Role role, boolean current) {
    List<WorkingResource> there = current ? clone.instancesActiveOn(node) : clone.instancesOn(node);
    for (WorkingResource instance : there) {
      if (!Places.any(instance, ResourceFlag.BLOCKED)
          && (role == Role.UNKNOWN
              || role == (current ? Places.role(instance) : Places.nextRole(instance)))) {
        return instance;
      }
    }
    return null;
  }

  /** Returns the allowed nodes of a resource, the best first. */
  public List<WorkingNode> sortedNodes(WorkingResource resource) {
    int[] sorted = order.sorted(resource.allowed(), NodeOrder.NOWHERE);
    List<WorkingNode> nodes = new ArrayList<>(sorted.length);
    for (int node : sorted) {
      nodes.add(working.nodes().get(node));
    }
    return nodes;
  }
}
