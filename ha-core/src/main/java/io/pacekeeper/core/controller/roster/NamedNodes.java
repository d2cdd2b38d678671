package io.pacekeeper.core.controller.roster;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Rule;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the nodes that a setting of an administrator names. */
final class NamedNodes {
  private NamedNodes() {}

  static Set<String> of(
      Documents documents, ConfigDocument config, DirectivesDocument directives, Instant now) {
    Set<String> named = new HashSet<>();
    for (Stored stored : documents.all(Kind.NODE)) {
      NodeDocument settings = stored.as(NodeDocument.class);
      if (settings == null || hasAny(settings, now)) {
        named.add(stored.key().node());
      }
    }
    config
        .participation()
        .forEach((node, participation) -> {
          Participation.Wish wish = participation.wish();
          if (!participation.enabled() || (wish != null && !wish.started())) {
            named.add(node);
          }
        });
    config
        .overrides()
        .values()
        .forEach(all -> all.forEach((name, value) -> named.addAll(nodesOf(name, value))));
    Application made = config.administered();
    Stream.concat(
            Stream.concat(config.constraints().stream(), directives.locations().stream())
                .filter(constraint -> constraint.holds(now))
                .map(ResourceLocation::location),
            made.resources().values().stream().flatMap(one -> one.locations().stream()))
        .forEach(location -> addNodes(location, named));
    made.fencing().devices().values().forEach(device -> named.addAll(device.hosts()));
    made.fencing().devices().values().forEach(device -> named.addAll(device.ports().keySet()));
    made.fencing().topologies().forEach(topology -> named.add(topology.target()));
    return named;
  }

  private static boolean hasAny(NodeDocument settings, Instant now) {
    return settings.isStandby(now)
        || settings.isMaintenance(now)
        || !settings.attributes().isEmpty()
        || !settings.capacity().isEmpty();
  }

  private static void addNodes(LocationConstraint location, Set<String> named) {
    Rule rule = location.rule();
    if (location.node() != null) {
      named.add(location.node());
    } else if (rule != null) {
      for (Rule.Expression expression : rule.expressions()) {
        if (expression.attribute().equals("#uname") && expression.value() != null) {
          named.add(expression.value());
        }
      }
    }
  }

  private static List<String> nodesOf(String override, String value) {
    return ExtendedConstraint.orNull(override, value) instanceof RuleLocation one
        ? one.nodes()
        : List.of();
  }
}
