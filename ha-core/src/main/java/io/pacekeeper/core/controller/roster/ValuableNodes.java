package io.pacekeeper.core.controller.roster;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ReplicaScores.Absent;
import io.pacekeeper.core.node.Documents;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the nodes for which the role of a primary waits, or would wait if it fell vacant. */
final class ValuableNodes {
  private ValuableNodes() {}

  /** Returns the services of each such node. A disabled service waits for none. */
  static SetMultimap<String, String> of(
      Documents documents,
      EffectiveResources effective,
      Map<String, NodeFacts> nodes,
      Instant now) {
    SetMultimap<String, String> services = HashMultimap.create();
    for (LastPrimary last : effective.lastPrimaries()) {
      if (last.isAwaited()) {
        services.put(last.node(), last.resource());
      }
    }
    for (ReplicaScores known : effective.replicaScores()) {
      String id = known.resource();
      if (known.absent().isEmpty() || !PrimaryRecords.isWanted(effective, id)) {
        continue;
      }
      var reports =
          new InstanceReports(effective.graph().groups().around(id), documents, nodes, now);
      long worst =
          Stream.concat(
                  known.absent().stream().map(Absent::score),
                  reports
                      .online()
                      .filter(node -> reports.runs(node) && !reports.runsAsPrimary(node))
                      .map(reports::replicaScore))
              .filter(Objects::nonNull)
              .min(Long::compare)
              .orElse(Long.MAX_VALUE);
      known.absent().stream()
          .filter(absent -> absent.score() != null && absent.score() > worst)
          .forEach(absent -> services.put(absent.node(), id));
    }
    return services;
  }
}
