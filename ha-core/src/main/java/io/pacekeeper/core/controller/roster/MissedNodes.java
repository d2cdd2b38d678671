package io.pacekeeper.core.controller.roster;

import com.google.common.collect.Lists;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the absent nodes that the cluster must not forget without a replacement: those that have
 * crashed, and those that were the last to have something that is in force.
 */
final class MissedNodes {
  // What no node has that stays, or that has ended later than the one that is looked at.
  private final Set<String> resources = new HashSet<>();
  private final Set<String> settings = new HashSet<>();
  private final Set<String> agents = new HashSet<>();

  private MissedNodes(ConfigDocument config) {
    config
        .applications()
        .forEach(
            (name, application) -> {
              if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
                resources.addAll(application.resources().keySet());
                settings.addAll(KnownNode.settings(application));
              }
              application.resources().values().stream()
                  .filter(one -> one.agent() != null)
                  .forEach(one -> agents.add(one.id()));
            });
  }

  /**
   * Returns their names.
   *
   * @param absent the nodes that could be forgotten
   * @param known all nodes that the cluster lists
   */
  static Set<String> of(ConfigDocument config, List<KnownNode> absent, List<KnownNode> known) {
    Set<String> names = new HashSet<>(Lists.transform(absent, KnownNode::name));
    List<KnownNode> staying =
        known.stream().filter(node -> !node.lease().state().isOver()).toList();
    // A node that is down counts by its end, also if something keeps it listed.
    List<KnownNode> ended =
        Stream.concat(
                absent.stream(),
                known.stream()
                    .filter(node -> node.lease().state().isOver() && !names.contains(node.name())))
            .sorted(Comparator.comparingLong(KnownNode::lastSeen))
            .toList();
    List<KnownNode> listed = known.stream().filter(node -> !names.contains(node.name())).toList();
    MissedNodes rest = new MissedNodes(config);
    staying.forEach(rest::take);
    Set<String> missed = new HashSet<>();
    for (KnownNode node : Lists.reverse(ended)) {
      if ((rest.take(node) && !isOutdated(node, listed)) || node.hasCrashed()) {
        missed.add(node.name());
      }
    }
    missed.retainAll(names);
    return missed;
  }

  /** Strikes off what a node has, and returns whether any of it was left. */
  private boolean take(KnownNode node) {
    boolean hadAgents = agents.removeIf(node.agents()::contains);
    if (node.declared() == null) {
      // Of a node that has been down since before feature set 8, nobody knows.
      return hadAgents
          || (!resources.isEmpty() && node.documents().has(DocumentKey.report(node.name())));
    }
    boolean hadResources = resources.removeIf(node.resources()::contains);
    return settings.removeAll(node.settings()) || hadResources || hadAgents;
  }

  /**
   * Returns whether its application goes on with another version, newer or older. Another
   * definition says too little: the only worker has one, too, while the web nodes are ahead of it.
   */
  private static boolean isOutdated(KnownNode node, List<KnownNode> listed) {
    List<KnownNode> others = listed.stream().filter(node::isOfTheApplicationOf).toList();
    return others.stream().anyMatch(other -> !other.lease().state().isOver())
        && others.stream().allMatch(node::hasAnotherVersionThan);
  }
}
