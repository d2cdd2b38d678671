package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The services that must run beside a moved service or primary. A move is not done before they have
 * arrived, because one that cannot start there takes the moved service away again.
 *
 * @param known the failures from before the move
 */
record Followers(List<String> ids, String node, Set<FailedOperation> known) {
  /**
   * Finds the active services that go along to a node.
   *
   * @param moved the cluster with the move stored
   */
  static Followers of(
      ClusterView before, ClusterView moved, Collection<String> leaders, String node) {
    Set<String> beside =
        leaders.stream()
            .flatMap(id -> moved.cib().graph().neighbourhood(InstanceName.resource(id)).stream())
            .collect(Collectors.toSet());
    List<String> ids =
        moved.forecast().assignment().entrySet().stream()
            .filter(one -> one.getValue().equals(node))
            .map(Map.Entry::getKey)
            .filter(id -> beside.contains(InstanceName.resource(id)) && !leaders.contains(id))
            .filter(id -> hasOnePlace(before, id) && !Activities.isStopped(before, id))
            .filter(id -> !Activities.areOnlyOn(before, List.of(id), node))
            .toList();
    return new Followers(ids, node, Set.copyOf(before.observed().failures()));
  }

  /** The instances of a clone do not move. */
  private static boolean hasOnePlace(ClusterView view, String id) {
    ResourceDefinition definition = view.cib().resources().get(id);
    return definition == null || definition.cloning() == null;
  }

  boolean haveArrived(ClusterView view) {
    return awaited(view).isEmpty();
  }

  /** Returns whether a move need not wait for them any longer. */
  boolean haveArrivedOrAreLate(ClusterView before, ClusterView view, Duration timeout) {
    return haveArrived(view) || !view.now().isBefore(before.now().plus(timeout));
  }

  /**
   * Returns the step after a move that has arrived. If a follower is late, that step ends the
   * change as unfinished, because taking the move back would only stop everything once more.
   */
  Verb orLate(ClusterView view, Duration timeout, Verb afterwards) {
    if (haveArrived(view)) {
      return afterwards;
    }
    Goal now =
        new Goal(
            Duration.ZERO,
            later -> Map.of(),
            this::haveArrived,
            later ->
                Goal.late(awaited(later).getFirst(), "on " + node, timeout, "; the move stays"),
            id -> false);
    return (later, by) -> Plan.saying().awaiting(now, afterwards);
  }

  /** Returns those that have not arrived. One that was disabled meanwhile is no longer awaited. */
  List<String> awaited(ClusterView view) {
    return ids.stream()
        .filter(id -> !Activities.areOnlyOn(view, List.of(id), node))
        .filter(id -> node.equals(view.forecast().nodeOf(id)))
        .toList();
  }

  /** Returns which of them has failed on the node, and why. */
  Optional<String> whyFailed(ClusterView view) {
    return ids.stream()
        .flatMap(id -> Activities.failures(view, id).stream())
        .filter(failure -> failure.node().equals(node) && !known.contains(failure))
        .filter(failure ->
            failure.operation() == Operation.START
                || !node.equals(view.forecast().nodeOf(failure.resource())))
        .findFirst()
        .map(failure ->
            "%s could not %s on %s: %s"
                .formatted(
                    failure.resource(),
                    failure.operation() == Operation.START ? "be started" : "stay",
                    node,
                    failure.reason()));
  }
}
