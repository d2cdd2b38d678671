package io.pacekeeper.core.status;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import io.pacekeeper.core.scheduler.facts.Vacancies;
import io.pacekeeper.core.status.MoveTrials.Move;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the warning that a promotion waits for the last primary's node, because all instances were
 * down. The warning also names the command that ends the wait at the risk of losing writes.
 */
final class AwaitedPrimaryWarning {
  private AwaitedPrimaryWarning() {}

  /**
   * Returns the warning for each waiting resource, by resource id. The waiting resources are the
   * service and the resources that its primary needs, such as an IP address. There is no warning if
   * the awaited node is available and no instance has started yet, because that is an ordinary
   * start.
   */
  static Map<String, Problem> of(Cib cib) {
    Map<String, Problem> warnings = new TreeMap<>();
    List<LastPrimary> running =
        cib.lastPrimaries().stream().filter(last -> last.awaitedUntil() != null).toList();
    if (running.isEmpty()) {
      return warnings;
    }
    DecisionIndex index = DecisionIndex.of(cib);
    IntPredicate usable = n -> MoveTrials.isUsable(index.nodes.get(n));
    for (LastPrimary last : running) {
      int r = index.resource(last.resource());
      Replicas replicas = r < 0 ? null : Replicas.of(index, usable, r);
      if (replicas != null
          && Vacancies.of(replicas, index, usable).awaited().contains(last)
          && (!usable.test(index.node(last.node()))
              || replicas.allowed().anyMatch(Replica::isStarted))) {
        Set<String> waiting =
            Stream.concat(replicas.members().stream(), replicas.leaders().stream())
                .map(one -> index.resources.get(one).id())
                .collect(Collectors.toSet());
        Problem problem = problem(last, replicas, index).holdingBack(waiting);
        waiting.forEach(id -> warnings.put(id, problem));
      }
    }
    return warnings;
  }

  private static Problem problem(LastPrimary last, Replicas replicas, DecisionIndex index) {
    int awaited = index.node(last.node());
    String cause =
        "%s waits until %s for its last primary on %s, because all its instances were down, and then promotes a replica even if that is behind"
            .formatted(
                last.resource(),
                Objects.requireNonNull(last.awaitedUntil()).truncatedTo(ChronoUnit.SECONDS),
                last.node());
    String remedy =
        wayBack(index.nodes.get(awaited))
            + wayOut(last, replicas, index)
                .map(move ->
                    " or, if you accept the loss of the writes that the replica on %s lacks, run %s"
                        .formatted(move.to(), move.command()))
                .orElse("");
    return Problem.of(cause, remedy);
  }

  private static String wayBack(NodeState node) {
    if (node.standby()) {
      return "run pk node unstandby " + node.name();
    }
    return MoveTrials.isUsable(node)
        ? "wait for its start there"
        : "bring " + node.name() + " back";
  }

  /**
   * Returns the command that ends the wait: a switchover to the best running replica. If no replica
   * runs, because the instances start only after their IP address, the command moves that address
   * instead.
   */
  private static Optional<Move> wayOut(LastPrimary last, Replicas replicas, DecisionIndex index) {
    return replicas
        .allowed()
        .filter(replica -> replica.node() != index.node(last.node()) && replica.score() >= 0)
        .filter(replica -> replica.isStarted() || !replicas.leaders().isEmpty())
        .max(Comparator.comparing(Replica::isStarted).thenComparingLong(Replica::score))
        .map(replica ->
            new Move(
                replica.isStarted()
                    ? last.resource()
                    : index.resources.get(Iterables.getLast(replicas.leaders())).id(),
                last.node(),
                index.nodeName(replica.node()),
                replica.isStarted()));
  }
}
