package io.pacekeeper.simulator.release;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the releases that somebody would ship from those that contradict themselves. Two of them
 * may still contradict each other in any way.
 */
final class Plausibility {
  private Plausibility() {}

  static boolean holdsFor(Release release) {
    try {
      release.services().values().forEach(release::definition);
    } catch (IllegalArgumentException refused) {
      return false;
    }
    // A lock without a limit waits for ever for a node that comes back under a new name.
    boolean locksForEver =
        release.properties().containsKey("shutdown-lock")
            && !release.properties().containsKey("shutdown-lock-limit");
    return !locksForEver
        && !release.services().isEmpty()
        && release.services().values().stream().allMatch(one -> fits(one, release))
        && !hasCircle(release);
  }

  private static boolean fits(Service service, Release release) {
    return names(release, service, Option.AFTER, Option.AFTER_ROLE)
        && names(release, service, Option.WITH, Option.WITH_ROLE)
        && !(service.has(Option.GROUP) && service.has(Option.ONLY_IN_PLACE))
        && (isPlain(release.groupOf(service))
            || release.groupOf(service).stream().allMatch(other -> agree(service, other)));
  }

  /** Returns whether a constraint names something that all nodes have, in a role that it has. */
  private static boolean names(Release release, Service service, Option tie, Option role) {
    if (!service.has(tie)) {
      return true;
    }
    List<Service> named = release.find(service.get(tie));
    return !named.isEmpty()
        && named.stream().noneMatch(one -> one.has(Option.ONLY_IN_PLACE))
        && (!service.has(role) || named.stream().allMatch(one -> one.kind().promotable()));
  }

  /** Returns whether a group runs once, even if it has the code of a clone. */
  static boolean isPlain(List<Service> members) {
    return members.stream().anyMatch(one -> one.kind().equals(Kind.SINGLE))
        && members.stream().noneMatch(one -> one.kind().promotable() || one.kind().numbered());
  }

  private static boolean agree(Service one, Service other) {
    return Stream.of(Option.values())
        .filter(Option::isOfGroup)
        .allMatch(option -> one.get(option).equals(other.get(option)));
  }

  private static boolean hasCircle(Release release) {
    MutableGraph<List<Service>> ties = GraphBuilder.directed().allowsSelfLoops(true).build();
    for (Service service : release.services().values()) {
      for (Option tie : List.of(Option.AFTER, Option.WITH)) {
        if (service.has(tie)) {
          Service named = release.find(service.get(tie)).get(0);
          ties.putEdge(release.groupOf(service), release.groupOf(named));
        }
      }
    }
    return Graphs.hasCycle(ties);
  }
}
