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
 * Follows the constraints along which a move has effects. If 1,000 jobs start after a database, its
 * move restarts them all. But to decide about one job takes only that job and the database.
 */
final class MoveReach {
  private final SetMultimap<String, String> affected = HashMultimap.create();
  private final SetMultimap<String, String> needed = HashMultimap.create();

  MoveReach(Cib cib) {
    ConstraintGraph graph = cib.graph();
    for (String id : cib.resources().keySet()) {
      graph.followers(id, Edge.class).forEach(this::add);
      // Without this resource, its name in a constraint would mean the group of the same name.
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

  /** Returns these resources, all that they can affect, and all that any of them depends on. */
  Set<String> of(Collection<String> ids) {
    return ConstraintGraph.reach(
        ConstraintGraph.reach(ids, id -> affected.get(id).stream()), id -> needed.get(id).stream());
  }
}
