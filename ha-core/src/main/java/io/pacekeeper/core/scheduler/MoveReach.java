package io.pacekeeper.core.scheduler;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Finds the resources that a move can affect, by following the constraints. For example, if 1,000
 * jobs are ordered after a database, moving the database affects them all. But a decision about one
 * job involves only that job and the database.
 */
final class MoveReach {
  private final SetMultimap<String, String> affected = HashMultimap.create();
  private final SetMultimap<String, String> needed = HashMultimap.create();

  MoveReach(Cib cib) {
    ConstraintGraph graph = cib.graph();
    for (String id : cib.resources().keySet()) {
      graph.followers(id, Edge.class).forEach(this::add);
      // A resource may have the same name as a group. Include that resource in every trial that
      // includes a member of the group. If the resource were left out, the constraints that name it
      // would be mistaken for constraints on the group.
      graph.groups().all().getOrDefault(id, List.of()).forEach(member -> add(id, member));
    }
  }

  private void add(Edge edge) {
    String first = edge.first().resource();
    String then = edge.then().resource();
    if (!(edge instanceof Edge.Wait wait)
        || wait.origin() == Edge.Origin.GROUP
        || wait.isExtended()
        || wait.serializes()) {
      add(first, then);
      add(then, first);
    } else if (!wait.reverse()) {
      add(first, then);
    }
  }

  private void add(String cause, String effect) {
    affected.put(cause, effect);
    needed.put(effect, cause);
  }

  /**
   * Returns these resources, all resources that their move can affect, and all resources that any
   * of those depend on.
   */
  Set<String> of(Collection<String> ids) {
    return ConstraintGraph.reach(
        ConstraintGraph.reach(ids, id -> affected.get(id).stream()), id -> needed.get(id).stream());
  }
}
