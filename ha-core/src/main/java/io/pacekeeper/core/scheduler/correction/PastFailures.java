package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The earlier failures on a replica's node that count against promoting that replica. There are two
 * kinds: the node has given up the primary role, or a resource that the primary needs, such as its
 * IP address, has failed there.
 *
 * <p>Normally these failures prevent the replica's promotion for up to a day. But if the primary's
 * node is gone, the replica with the most data must take over, or writes would be lost. The
 * failures then only break a tie between replicas with equal scores.
 *
 * @param lostToken the fencing token of the primary whose node is gone
 */
record PastFailures(Replicas replicas, DecisionIndex index, long lostToken) {

  boolean burden(Replica replica) {
    NodeState node = index.nodes.get(replica.node());
    return replica.released()
        || leaders().anyMatch(id -> node.resource(id).retry() != null || isReleased(node, id));
  }

  /**
   * Returns whether all resources that the primary needs could start on this replica's node now. A
   * resource that has failed to start there gets one more attempt, but only if that failure is
   * older than the promotion of the primary that is now gone.
   */
  boolean areOver(Replica replica) {
    return leaders().map(index.nodes.get(replica.node())::resource).allMatch(this::isOver);
  }

  private boolean isOver(ResourceState state) {
    Failure failure = state.failure();
    if (failure == null || failure.retry() == null) {
      return true;
    }
    return state.isAvoided()
        || Replicas.isRetrying(state)
        || (state.phase() == Phase.STOPPED
            && failure.retry().due()
            && (failure.operation() == Operation.MONITOR || state.token() < lostToken));
  }

  /**
   * Returns a copy of {@code cib} without the failures that keep this replica from being promoted.
   */
  Cib forgive(Replica replica, Cib cib) {
    NodeState node = Objects.requireNonNull(cib.nodes().get(index.nodeName(replica.node())));
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    for (String id : leaders().toList()) {
      ResourceState state = node.resource(id);
      if (state.phase() == Phase.STOPPED && state.retry() != null) {
        states.put(id, ResourceState.STOPPED.with(state.promotion()));
      }
      node = isReleased(node, id) ? node.withoutRelease(id) : node;
    }
    for (int member : replicas.members()) {
      node = node.withoutRelease(index.resources.get(member).id());
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.put(node.name(), node.withResources(states));
    return cib.withNodes(nodes);
  }

  private static boolean isReleased(NodeState node, String id) {
    return node.released().containsKey(id) && node.resource(id).phase() == Phase.STOPPED;
  }

  private Stream<String> leaders() {
    return replicas.leaders().stream().map(r -> index.resources.get(r).id());
  }
}
