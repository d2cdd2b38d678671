package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.release.Rollback;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the nodes that are down, and were the last to have something that is in force, or that a
 * {@link Rollback} would bring back.
 */
final class LastNodes {
  // What no node has that runs, or that has ended later than the one that is looked at.
  private final Set<String> resources = new HashSet<>();
  private final Set<String> settings = new HashSet<>();
  private final Set<String> agents = new HashSet<>();

  private LastNodes(ConfigDocument config) {
    config
        .applications()
        .forEach((name, application) -> {
          if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
            resources.addAll(application.resources().keySet());
            settings.addAll(KnownNode.settings(application));
          }
          application.resources().values().stream()
              .filter(one -> one.agent() != null)
              .forEach(one -> agents.add(one.id()));
        });
  }

  /** Returns their names, given all nodes that the cluster lists. */
  static Set<String> of(ConfigDocument config, List<KnownNode> known) {
    LastNodes rest = new LastNodes(config);
    List<DeclaredDocument> running =
        known.stream()
            .filter(KnownNode::runs)
            .map(KnownNode::declared)
            .filter(Objects::nonNull)
            .toList();
    for (KnownNode node : known) {
      DeclaredDocument declared = node.declared();
      if (declared != null && !node.runs()) {
        rest.resources.addAll(Rollback.missedWithout(declared, config, running));
      }
    }

    known.stream().filter(KnownNode::runs).forEach(rest::take);
    List<KnownNode> down = new ArrayList<>(known);
    down.removeIf(KnownNode::runs);
    down.sort(Comparator.comparingLong(KnownNode::lastSeen).reversed());
    Set<String> last = new HashSet<>();
    for (KnownNode node : down) {
      if (rest.take(node)) {
        last.add(node.name());
      }
    }
    return last;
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
}
