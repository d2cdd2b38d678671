package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.constraint.ColocationLists;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import java.util.Locale;

/**
 * Merges the node preferences of dependents into the scores of a resource, scaled by the score of
 * the colocation. {@link ColocationScoreMerger} has an example.
 */
final class Preferences {
  /** A merge that leaves no usable node does not count. */
  static final int ACTIVE = 1;

  /** A positive score never becomes negative; 1 is the least. */
  static final int NONNEGATIVE = 1 << 1;

  /** Follow what a resource depends on, instead of its dependents. */
  static final int TOWARDS_PRIMARIES = 1 << 2;

  /** Add one by one, because the resource itself is marked as merging. */
  static final int ONE_BY_ONE = 1 << 3;

  /**
   * How many indirect dependents are added one by one in a decision. Where everything depends on
   * everything, each path between two resources counts, and their number doubles with each
   * resource. After that many, only direct dependents are added.
   */
  private static final int MAX_INDIRECT = 100_000;

  private final List<WorkingNode> nodes;
  private final ColocationLists lists;
  private final ColocationScoreSums ofDependents;
  private final ColocationScoreSums ofPrimaries;
  private int indirect;

  Preferences(WorkingSet working, ColocationLists lists) {
    this.nodes = working.nodes();
    this.lists = lists;
    this.ofDependents = new ColocationScoreSums(working, lists, false);
    this.ofPrimaries = new ColocationScoreSums(working, lists, true);
  }

  /** Returns the colocations of each resource. */
  ColocationLists lists() {
    return lists;
  }

  /** Returns the sums for one of the two directions. */
  ColocationScoreSums sums(boolean towardsPrimaries) {
    return towardsPrimaries ? ofPrimaries : ofDependents;
  }

  /** Returns whether one more indirect dependent may be added. */
  boolean mayAddIndirect() {
    return indirect < MAX_INDIRECT && ++indirect > 0;
  }

  /** Returns whether the preferences of the dependent count for a primary. */
  static boolean influences(Colocation colocation, WorkingResource primary) {
    return colocation.influence() || primary.runningOn().isEmpty();
  }

  /** Returns the part of a preference that a colocation passes on. */
  static float factor(Colocation colocation) {
    return factor(1, colocation);
  }

  /** Returns the part that is left when a colocation passes on a part of a preference. */
  static float factor(float before, Colocation colocation) {
    return before * colocation.score() / Score.INFINITY;
  }

  /** Merges the preferences of what depends on a resource by a colocation into a table. */
  void mergeDependent(Colocation colocation, AllowedNodes table, int flags) {
    merge(colocation.dependent(), colocation, table, flags);
  }

  /** Merges the preferences of what a resource depends on by a colocation into a table. */
  void mergePrimary(Colocation colocation, AllowedNodes table, int flags) {
    merge(colocation.primary(), colocation, table, flags);
  }

  private void merge(
      WorkingResource resource, Colocation colocation, AllowedNodes table, int flags) {
    new ColocationScoreMerger(this, nodes, table).run(resource, colocation, flags);
  }

  /** Returns the scores of a resource with those of the resources that it depends on. */
  AllowedNodes withPrimaries(WorkingResource resource) {
    return withPrimaries(resource, TOWARDS_PRIMARIES | ACTIVE);
  }

  private AllowedNodes withPrimaries(WorkingResource resource, int flags) {
    resource.set(ResourceFlag.MERGING);
    List<? extends WorkingResource> members = resource.children();
    AllowedNodes table;
    if (resource instanceof WorkingGroup && !members.isEmpty()) {
      table = withPrimaries(members.getLast(), flags | ONE_BY_ONE);
    } else {
      table = resource.allowed().copy();
      if (anyAvailable(table)) {
        for (Colocation colocation : lists.thisWith(resource)) {
          mergePrimary(colocation, table, flags);
        }
      }
    }
    resource.clear(ResourceFlag.MERGING);
    return table;
  }

  boolean anyAvailable(AllowedNodes table) {
    for (int node = 0; node < nodes.size(); node++) {
      if (table.contains(node) && table.score(node) >= 0 && nodes.get(node).available()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the scores of a resource that a colocation has led to. The location constraints of a
   * group are in the scores of its first member only. A later one has them, too, if the colocation
   * names it.
   */
  static AllowedNodes scores(WorkingResource resource, Colocation colocation) {
    if (!colocation.explicit()
        || colocation.dependent() != resource
        || !(resource.parent() instanceof WorkingGroup group)
        || group.children().get(0) == resource
        || group.locations().isEmpty()) {
      return resource.allowed();
    }
    AllowedNodes table = resource.allowed().copy();
    for (Location location : group.locations()) {
      if (location.role() == Role.UNKNOWN || location.role() == resource.nextRole()) {
        for (int i = 0; i < location.nodes().length; i++) {
          table.add(location.nodes()[i], location.scores()[i]);
        }
      }
    }
    return table;
  }

  /** Returns the value for comparisons, in lower case; nodes without one are equal. */
  static String valueOf(WorkingNode node, String attribute) {
    String value = node.attribute(attribute);
    return value == null ? "\0" : value.toLowerCase(Locale.ROOT);
  }
}
