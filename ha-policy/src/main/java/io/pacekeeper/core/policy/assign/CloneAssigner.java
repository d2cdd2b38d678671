package io.pacekeeper.core.policy.assign;

import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reason.Kind;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the instances of a clone over the nodes. Active instances stay where they are if they
 * can; the others get the best nodes that are left.
 *
 * <p>Example: a clone with {@code clone-max=2} in a cluster of three nodes is active on node3. That
 * instance stays there. The second one goes to the better of node1 and node2.
 */
final class CloneAssigner {
  private final List<WorkingNode> nodes;
  private final Assignment assignment;
  private final Preferences preferences;
  private final PromotionAssigner promotions;
  private final @Nullable ScoreListing listing;
  private final @Nullable Reasons reasons;

  CloneAssigner(
      WorkingSet working,
      Assignment assignment,
      Preferences preferences,
      PromotionAssigner promotions,
      @Nullable ScoreListing listing) {
    this.nodes = working.nodes();
    this.assignment = assignment;
    this.preferences = preferences;
    this.promotions = promotions;
    this.listing = listing;
    this.reasons = working.reasons();
  }

  /** Prepares a clone before the resources that it depends on are assigned. */
  void prepare(WorkingClone clone) {
    if (clone.promotable()) {
      promotions.addScores(clone);
    }
  }

  /** Assigns the instances, after everything that the clone depends on. */
  void assign(WorkingClone clone) {
    if (clone.sharded()) {
      new ShardAssigner(clone, nodes, assignment, reasons).assign();
      return;
    }
    mergeDependents(clone);
    if (listing != null) {
      listing.scores("pcmk__clone_assign", clone);
    }
    InstanceOrder.sort(clone, preferences);
    distribute(clone);
    if (clone.promotable()) {
      promotions.choose(clone);
    }
    clone.clear(ResourceFlag.PROVISIONAL);
  }

  private void mergeDependents(WorkingClone clone) {
    for (Colocation colocation : preferences.lists().withThis(clone)) {
      if (Preferences.influences(colocation, clone)) {
        AllowedNodes before = reasons == null ? null : clone.allowed().copy();
        preferences.mergeDependent(
            colocation, clone.allowed(), Preferences.ACTIVE | Preferences.NONNEGATIVE);
        if (reasons != null && before != null) {
          reasons.addChanges(clone, before, Kind.WANTED_BY, colocation);
        }
      }
    }
  }

  private void distribute(WorkingClone clone) {
    AllowedNodes table = clone.allowed();
    int available = 0;
    for (WorkingNode node : nodes) {
      table.setCount(node.index(), 0);
      available += table.contains(node.index()) && node.available() ? 1 : 0;
    }
    int most = clone.cloneMax();
    int maxToStay = available == 0 ? 1 : Math.max(1, most / available);
    int assigned = 0;
    List<WorkingResource> instances = clone.children();
    for (int i = 0; i < instances.size() && assigned < most; i++) {
      WorkingResource instance = instances.get(i);
      WorkingNode stay = mayStay(clone, instance, maxToStay);
      if (stay != null && keep(clone, instance, stay, most - assigned)) {
        assigned++;
      }
    }
    for (int i = 0; i < instances.size(); i++) {
      WorkingResource instance = instances.get(i);
      if (!instance.has(ResourceFlag.PROVISIONAL)) {
        continue;
      }
      if (assigned >= most) {
        Bans.everywhere(instance);
        if (reasons != null) {
          reasons.banEverywhere(instance, Kind.CLONE_MAX, Integer.toString(most));
        }
      } else if (place(clone, instance)) {
        assigned++;
      }
    }
  }

  /** Returns the node on which an instance is active if it may stay there, otherwise null. */
  private static @Nullable WorkingNode mayStay(
      WorkingClone clone, WorkingResource instance, int maxToStay) {
    if (!instance.has(ResourceFlag.PROVISIONAL) || instance.has(ResourceFlag.FAILED)) {
      return null;
    }
    WorkingNode current = Places.current(instance);
    if (current == null || !current.available() || current.baseScore() < 0) {
      return null;
    }
    AllowedNodes table = clone.allowed();
    return table.contains(current.index()) && table.count(current.index()) < maxToStay
        ? current
        : null;
  }

  /**
   * Tries to leave an instance where it is. The nodes that it would like better are first given, in
   * thought, to the instances that are still to come.
   *
   * @param left how many instances have no node yet
   * @return whether the instance stays
   */
  private boolean keep(
      WorkingClone clone, WorkingResource instance, WorkingNode current, int left) {
    if (instance.has(ResourceFlag.ASSIGNING) || instance.allowed().score(current.index()) < 0) {
      return false;
    }
    List<Before> before = before(instance);
    List<WorkingNode> given = new ArrayList<>();
    boolean stays = false;
    while (!stays && given.size() < left) {
      banFullNodes(clone, instance);
      WorkingNode chosen = assignment.assign(instance, current, true);
      stays = chosen == current;
      if (!stays) {
        before.forEach(one -> takeBack(one, chosen != null));
      }
      if (chosen == null) {
        break;
      }
      given.add(chosen);
      count(clone, chosen, 1);
    }
    given.stream().filter(node -> node != current).forEach(node -> count(clone, node, -1));
    return stays;
  }

  /** Assigns an instance to any node; returns whether it has one now. */
  private boolean place(WorkingClone clone, WorkingResource instance) {
    if (instance.has(ResourceFlag.ASSIGNING)) {
      return false;
    }
    banFullNodes(clone, instance);
    WorkingNode chosen = assignment.assign(instance, null, false);
    if (chosen == null) {
      return false;
    }
    count(clone, chosen, 1);
    return true;
  }

  private void banFullNodes(WorkingClone clone, WorkingResource instance) {
    for (WorkingNode node : nodes) {
      if (instance.allowed().contains(node.index()) && !hasRoom(clone, instance, node)) {
        Bans.on(instance, node);
        if (reasons != null) {
          noteNoRoom(reasons, clone, instance, node);
        }
      }
    }
  }

  private static void count(WorkingClone clone, WorkingNode node, int more) {
    AllowedNodes table = clone.allowed();
    if (table.contains(node.index())) {
      table.setCount(node.index(), table.count(node.index()) + more);
    }
  }

  /** The scores of a resource before an attempt, so that they can be restored. */
  private record Before(
      WorkingResource resource, AllowedNodes allowed, @Nullable List<List<Reason>> reasons) {}

  private List<Before> before(WorkingResource instance) {
    List<Before> all = new ArrayList<>(1 + instance.children().size());
    all.add(beforeOne(instance));
    instance.children().forEach(member -> all.add(beforeOne(member)));
    return all;
  }

  private Before beforeOne(WorkingResource resource) {
    return new Before(
        resource, resource.allowed().copy(), reasons == null ? null : reasons.mark(resource));
  }

  /**
   * Members of a group that is not colocated keep their nodes, because the group has found none.
   */
  private void takeBack(Before before, boolean found) {
    WorkingResource resource = before.resource();
    resource.allowed().assign(before.allowed());
    if (reasons != null && before.reasons() != null) {
      reasons.restore(resource, before.reasons());
    }
    if (found && resource instanceof WorkingPrimitive primitive) {
      assignment.unassign(primitive);
    }
    if (resource.parent() instanceof WorkingClone) {
      resource.set(ResourceFlag.PROVISIONAL);
    }
  }

  private static boolean hasRoom(WorkingClone clone, WorkingResource instance, WorkingNode node) {
    AllowedNodes table = clone.allowed();
    return node.available()
        && !instance.has(ResourceFlag.ORPHAN)
        && table.contains(node.index())
        && table.score(node.index()) >= 0
        && table.count(node.index()) < clone.cloneNodeMax();
  }

  private static void noteNoRoom(
      Reasons reasons, WorkingClone clone, WorkingResource instance, WorkingNode node) {
    Kind kind = Kind.CLONE_NODE_MAX;
    if (!node.available()) {
      kind = Kind.NODE;
    } else if (instance.has(ResourceFlag.ORPHAN)) {
      kind = Kind.ORPHAN;
    } else if (clone.allowed().score(node.index()) < 0) {
      kind = Kind.CLONE;
    }
    reasons.ban(instance, node.index(), kind, Integer.toString(clone.cloneNodeMax()));
  }
}
