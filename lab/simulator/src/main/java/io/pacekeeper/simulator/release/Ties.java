package io.pacekeeper.simulator.release;

import com.google.common.collect.Maps;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the services that belong together, by what the releases declare. */
final class Ties {
  /** The properties that decide whether and where a service can run. */
  private static final Set<String> OF_PLACEMENT =
      Set.of(
          "symmetric-cluster",
          "placement-strategy",
          "stop-all-resources",
          "maintenance-mode",
          "min-members");

  private Ties() {}

  /**
   * Returns the sets of services that any of these releases ties to each other. If they differ in a
   * property that all services depend on, that is one set.
   */
  static List<Set<String>> of(Collection<Release> releases) {
    long placements =
        releases.stream()
            .map(release -> Maps.filterKeys(release.properties(), OF_PLACEMENT::contains))
            .distinct()
            .count();
    List<Set<String>> tied = byConstraints(releases);
    return placements > 1
        ? List.of(new TreeSet<>(tied.stream().flatMap(Set::stream).toList()))
        : tied;
  }

  /** The same, by groups, orders and colocations alone. */
  static List<Set<String>> byConstraints(Collection<Release> releases) {
    MutableGraph<String> ties = GraphBuilder.undirected().allowsSelfLoops(true).build();
    Set<String> ids = new TreeSet<>();
    for (Release release : releases) {
      for (Service service : release.services().values()) {
        ids.add(service.id());
        ties.addNode(service.id());
        for (Option tie : List.of(Option.GROUP, Option.AFTER, Option.WITH)) {
          if (service.has(tie)) {
            ties.putEdge(service.id(), service.get(tie));
          }
        }
      }
    }
    return ids.stream()
        .<Set<String>>map(id -> {
          Set<String> tied = new TreeSet<>(Graphs.reachableNodes(ties, id));
          tied.retainAll(ids);
          return tied;
        })
        .distinct()
        .toList();
  }

  /** Returns whether two builds count as one release whose nodes have different services. */
  static boolean areOneRelease(Release one, Release other) {
    return one.hasVersionOf(other)
        && one.properties().equals(other.properties())
        && Maps.difference(one.services(), other.services()).entriesDiffering().isEmpty()
        && Option.GROUP.values.stream()
            .allMatch(group ->
                one.find(group).isEmpty()
                    || other.find(group).isEmpty()
                    || one.find(group).equals(other.find(group)));
  }
}
