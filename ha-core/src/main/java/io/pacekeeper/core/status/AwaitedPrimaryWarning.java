package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ReplicaScores.Vacancy;
import io.pacekeeper.core.scheduler.facts.AwaitedInstance;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import io.pacekeeper.core.status.MoveTrials.Move;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the warning that a promotion waits for an {@link AwaitedInstance}. The warning also names
 * the command that ends the wait at the risk of losing writes.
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
    Supplier<DecisionIndex> indexed = Suppliers.memoize(() -> DecisionIndex.of(cib));
    for (String id : cib.scoredServices()) {
      List<LastPrimary> last =
          cib.lastPrimaries().stream().filter(one -> one.resource().equals(id)).toList();
      ReplicaScores known = ReplicaScores.of(id, last, cib.replicaScores());
      Vacancy vacancy = known == null ? null : known.vacancy();
      Replicas replicas = vacancy == null ? null : AwaitedInstance.replicasOf(id, indexed.get());
      if (vacancy == null
          || replicas == null
          || allAreForbidden(replicas)
          || restartsInPlace(replicas, indexed.get())) {
        continue;
      }
      DecisionIndex index = indexed.get();
      for (AwaitedInstance awaited : AwaitedInstance.of(id, index)) {
        NodeState node = cib.nodes().get(awaited.node());
        if (node == null
            || !MoveTrials.isUsable(node)
            || replicas.allowed().anyMatch(Replica::isStarted)) {
          Set<String> waiting =
              Stream.concat(replicas.members().stream(), replicas.leaders().stream())
                  .map(one -> index.resources.get(one).id())
                  .collect(Collectors.toSet());
          Problem problem = problem(awaited, node, vacancy, replicas, index).holdingBack(waiting);
          waiting.forEach(one -> warnings.put(one, problem));
        }
      }
    }
    return warnings;
  }

  /**
   * If constraints forbid promoting any available instance, the end of the wait changes nothing.
   */
  private static boolean allAreForbidden(Replicas replicas) {
    return !replicas.forbidden().isEmpty() && replicas.allowed().findAny().isEmpty();
  }

  /** Such a primary is promoted again as soon as it has started, so nothing waits. */
  private static boolean restartsInPlace(Replicas replicas, DecisionIndex index) {
    return replicas.primaries().stream()
        .anyMatch(
            one -> AwaitedInstance.keepsItsClaim(one, replicas, index) && !one.failsToStart());
  }

  private static Problem problem(
      AwaitedInstance awaited,
      @Nullable NodeState state,
      Vacancy vacancy,
      Replicas replicas,
      DecisionIndex index) {
    String node = awaited.node();
    Optional<Replica> next = bestOther(node, replicas, index);
    String cause =
        "%s waits until %s for %s, and then promotes %s"
            .formatted(
                id(replicas, index),
                vacancy.until().truncatedTo(ChronoUnit.SECONDS),
                awaited.score() == null
                    ? "its last primary on "
                        + node
                        + ", because the best replica has not run ever since"
                    : "its instance on %s, whose last score was %s"
                        .formatted(node, awaited.score()),
                next.filter(Replica::isStarted)
                    .map(best ->
                        "the replica on %s, whose score is %s"
                            .formatted(index.nodeName(best.node()), best.score()))
                    .orElse("a replica even if that is behind"));
    String remedy =
        wayBack(node, state)
            + next.map(replica -> wayOut(node, replica, replicas, index))
                .map(move ->
                    " or, if you accept the loss of the writes that the replica on %s lacks, run %s"
                        .formatted(move.to(), move.command()))
                .orElse("");
    return Problem.of(cause, remedy);
  }

  private static String wayBack(String node, @Nullable NodeState state) {
    if (state != null && state.standby()) {
      return "run pk node unstandby " + node;
    }
    return state != null && MoveTrials.isUsable(state)
        ? "wait for its start there"
        : "bring " + node + " back";
  }

  private static Optional<Replica> bestOther(
      String awaited, Replicas replicas, DecisionIndex index) {
    return replicas
        .allowed()
        .filter(replica -> replica.node() != index.node(awaited) && replica.score() >= 0)
        .filter(replica -> !AwaitedInstance.keepsItsClaim(replica, replicas, index))
        .filter(replica -> replica.isStarted() || !replicas.leaders().isEmpty())
        .max(Comparator.comparing(Replica::isStarted).thenComparingLong(Replica::score));
  }

  /**
   * Returns the command that ends the wait: a switchover to the best running replica. If no replica
   * runs, because the instances start only after their IP address, the command moves that address
   * instead.
   */
  private static Move wayOut(String from, Replica to, Replicas replicas, DecisionIndex index) {
    return new Move(
        to.isStarted()
            ? id(replicas, index)
            : index.resources.get(Iterables.getLast(replicas.leaders())).id(),
        from,
        index.nodeName(to.node()),
        to.isStarted());
  }

  private static String id(Replicas replicas, DecisionIndex index) {
    return index.resources.get(replicas.members().getFirst()).id();
  }
}
