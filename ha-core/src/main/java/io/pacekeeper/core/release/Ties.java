package io.pacekeeper.core.release;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import java.util.Set;
import java.util.function.Predicate;

/** Which services and groups are tied to each other. The oldest supported Guava has no graphs. */
final class Ties {
  private final SetMultimap<String, String> neighbours = LinkedHashMultimap.create();

  /** Ties each service of a release to those of its group, orders and colocations that count. */
  void add(Release release, Predicate<String> counts) {
    for (ResourceDefinition service : release.services().values()) {
      for (String name : Release.namedBy(service)) {
        if (counts.test(name)) {
          neighbours.put(service.id(), name);
          neighbours.put(name, service.id());
        }
      }
    }
  }

  /** Returns these names, and all that are tied to them, also through others. */
  Set<String> from(Set<String> names) {
    return ConstraintGraph.reach(names, name -> neighbours.get(name).stream());
  }
}
