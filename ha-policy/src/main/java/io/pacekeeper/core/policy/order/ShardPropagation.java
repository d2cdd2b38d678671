package io.pacekeeper.core.policy.order;

import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What {@link Propagation} does otherwise for shards. An action of the whole clone has an edge to
 * each of thousands, so it must not be looked at anew for each of them.
 */
final class ShardPropagation {
  private final Set<Action> postponed = new LinkedHashSet<>();
  private final Set<Action> spared = new LinkedHashSet<>();

  /** Returns whether the update of an action is left to {@link #finish}. */
  boolean postpones(Action action) {
    if (!isOfWhole(action)) {
      return false;
    }
    postponed.add(action);
    return true;
  }

  /**
   * Returns whether a start implies no other. What starts after shards restarts only with all of
   * them, and not whenever one comes to its node. Nor do all shards restart with one instance of a
   * clone.
   */
  boolean spares(Action first, Action then) {
    boolean spares =
        first.resource() instanceof WorkingClone clone
            && then.resource() != clone
            && (clone.sharded() || followsClone(first, then) || doesWithout(clone, first, then))
            && clone.children().stream().anyMatch(ShardPropagation::goesOn);
    if (spares) {
      spared.add(then);
    }
    return spares;
  }

  /** A service that runs where the clone has failed to start does not restart with each retry. */
  private static boolean doesWithout(WorkingClone clone, Action first, Action then) {
    WorkingResource service = then.resource();
    return service != null
        && first.task().equals(Task.RUNNING)
        && !(service.top() instanceof WorkingClone)
        && service.runningOn().stream()
            .anyMatch(
                node -> service.top().isUnready(node) && clone.instancesActiveOn(node).isEmpty());
  }

  private static boolean followsClone(Action first, Action then) {
    return isOfWhole(then)
        && !isOfWhole(first)
        && first.task().equals(Task.RUNNING)
        && then.task().equals(Task.START);
  }

  /**
   * Returns the spared shards that restart all the same, because the instance on their node does.
   */
  static List<WorkingResource> besideRestart(Action first, Action then) {
    if (!followsClone(first, then)
        || !(first.resource() instanceof WorkingClone clone)
        || !(then.resource() instanceof WorkingClone shards)) {
      return List.of();
    }
    List<WorkingResource> found = new ArrayList<>();
    for (WorkingResource instance : clone.children()) {
      WorkingNode node = instance.place();
      if (node != null && instance.runningOn().contains(node) && !goesOn(instance)) {
        found.addAll(shards.instancesActiveOn(node));
      }
    }
    return found;
  }

  private static boolean goesOn(WorkingResource shard) {
    return !shard.runningOn().isEmpty()
        && shard.children().stream().allMatch(ShardPropagation::goesOn)
        && shard.actions().stream()
            .allMatch(one -> one.optional() || !one.task().equals(Task.STOP));
  }

  /**
   * Updates what was postponed, and what was spared: the last shard may have got its stop since.
   */
  void finish(Consumer<Action> update) {
    do {
      List<Action> due = new ArrayList<>(postponed);
      postponed.clear();
      due.forEach(update);
      List.copyOf(spared).forEach(update);
    } while (!postponed.isEmpty());
  }

  /** Returns the flags of an action as the other end of an edge sees them. */
  static int flags(Action action, Action other, @Nullable WorkingNode node) {
    WorkingResource part = other.resource();
    boolean ownShard = isOfWhole(action) && part != null && part.parent() == action.resource();
    return ownShard ? action.flags() | Views.RUNNABLE : Views.forOrdering(action, node);
  }

  private static boolean isOfWhole(Action action) {
    return action.resource() instanceof WorkingClone clone && clone.sharded();
  }
}
