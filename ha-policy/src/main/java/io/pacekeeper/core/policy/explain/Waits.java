package io.pacekeeper.core.policy.explain;

import io.pacekeeper.core.policy.model.ConstraintDefinition;
import io.pacekeeper.core.policy.model.OrderDefinition;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.ActionEdge;
import io.pacekeeper.core.policy.working.Actions;
import io.pacekeeper.core.policy.working.Hindrance;
import io.pacekeeper.core.policy.working.OrderingFlags;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explains what a resource with a node is waiting for: a resource that has to start first, a
 * colocated resource, or quorum.
 */
final class Waits {
  private static final int HOLDS_UP =
      OrderingFlags.RUNNABLE_LEFT
          | OrderingFlags.ASYMMETRICAL
          | OrderingFlags.IMPLIES_THEN
          | OrderingFlags.ONE_OR_MORE;

  private final WorkingSet working;
  private final Phrases phrases;

  Waits(WorkingSet working, Phrases phrases) {
    this.working = working;
    this.phrases = phrases;
  }

  /** Returns why a primitive is not started on its node, or null if it is. */
  @Nullable Cause start(WorkingPrimitive primitive) {
    Cause cause = of(primitive, Task.START);
    return cause == null ? stop(primitive) : cause;
  }

  /** Returns why a primitive is not stopped where it has to be, or null if nothing prevents it. */
  @Nullable Cause stop(WorkingPrimitive primitive) {
    for (WorkingNode node : primitive.runningOn()) {
      Action stop = Actions.newest(primitive, Task.STOP, node);
      if (stop != null && !stop.optional() && !stop.runnable()) {
        WorkingPrimitive blocking = leftAlone(stop, new HashSet<>());
        if (blocking != null && blocking != primitive) {
          return new Cause(
              "for " + phrases.name(blocking) + ", which is left alone",
              phrases.leftAlone(blocking).remedy());
        }
      }
    }
    return null;
  }

  /** Returns the resource that has to stop first and is left alone. */
  private static @Nullable WorkingPrimitive leftAlone(Action stop, Set<Action> seen) {
    for (ActionEdge edge : stop.before()) {
      Action first = edge.action();
      WorkingResource resource = first.resource();
      if (first.runnable() || first.optional() || !seen.add(first) || resource == null) {
        continue;
      }
      WorkingPrimitive found =
          resource instanceof WorkingPrimitive primitive && !primitive.managed()
              ? primitive
              : leftAlone(first, seen);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns why a primitive is not promoted on its node, or null if it is. */
  @Nullable Cause promote(WorkingPrimitive primitive) {
    return of(primitive, Task.PROMOTE);
  }

  private @Nullable Cause of(WorkingPrimitive primitive, String task) {
    Action action = Actions.newest(primitive, task, primitive.assigned());
    if (action == null || action.runnable()) {
      return null;
    }
    Hindrance hindrance = action.hindrance();
    if (hindrance instanceof Hindrance.NoQuorum) {
      return new Cause("for quorum", "start more nodes");
    }
    WorkingResource held = heldUpBy(action, new HashSet<>());
    if (held != null) {
      String name = phrases.name(held);
      String verb = hindrance instanceof Hindrance.Promotion ? "be promoted" : "start";
      return new Cause(
          "for " + name + ", which cannot " + verb + order(held, primitive),
          "have " + name + " run");
    }
    if (hindrance instanceof Hindrance.Partner partner) {
      WorkingResource primary = working.resourceById(partner.primaryId());
      String name = primary == null ? partner.primaryId() : phrases.name(primary);
      return new Cause(
          "for " + name + ", which it has to be with and which cannot start",
          "have " + name + " run");
    }
    return null;
  }

  private @Nullable WorkingResource heldUpBy(Action action, Set<Action> seen) {
    for (ActionEdge edge : action.before()) {
      Action first = edge.action();
      if (!edge.is(HOLDS_UP) || first.runnable() || !seen.add(first)) {
        continue;
      }
      WorkingResource resource = first.resource();
      if (resource == null || resource == action.resource()) {
        WorkingResource further = heldUpBy(first, seen);
        if (further != null) {
          return further;
        }
      } else if (!isAround(resource, action.resource())) {
        return resource;
      }
    }
    return null;
  }

  private static boolean isAround(WorkingResource one, @Nullable WorkingResource other) {
    return other != null && (other.isInside(one) || one.isInside(other));
  }

  /** Returns a reference to the order constraint that makes one resource wait for another. */
  private String order(WorkingResource first, WorkingResource then) {
    if (first.parent() instanceof WorkingGroup group && then.isInside(group)) {
      return " (" + phrases.name(group) + ")";
    }
    for (ConstraintDefinition constraint : working.input().constraints()) {
      if (constraint instanceof OrderDefinition order
          && names(order, order.first(), first)
          && names(order, order.then(), then)) {
        return phrases.reference(order.id());
      }
    }
    return "";
  }

  private static boolean names(
      OrderDefinition order, @Nullable String id, WorkingResource resource) {
    for (WorkingResource one = resource; one != null; one = one.parent()) {
      if (one.id().equals(id) || one.definition().id().equals(id)) {
        return true;
      }
      for (ResourceSetDefinition set : order.sets()) {
        if (set.members().contains(one.id()) || set.members().contains(one.definition().id())) {
          return true;
        }
      }
    }
    return false;
  }
}
