package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.Objects;

/**
 * Finds the services, or copies of a service, that start but then fail on every node. The scheduler
 * retries a service on a node where it has failed too often only if no other node is left. The
 * status does not count such a retry as active until it has run for a minute. For example, a
 * service that crashes 10 s after each start, on all nodes, never appears healthy between its
 * crashes.
 *
 * <p>See {@code docs/decisions/0082-failed.md}.
 */
record FailingInstances(Cib cib, Instant now) {
  /**
   * Returns whether the named service, or copy of a service, still counts as failing on the node.
   * That is so if it keeps failing soon after its starts, and its latest start there has not yet
   * lasted a minute.
   */
  boolean has(String name, NodeState node) {
    ResourceState state = node.resource(name);
    return state.unproven() && (state.failcount() >= Failure.LIMIT || followsFailure(name, state));
  }

  /**
   * Returns whether any node has recently banned the service for failing soon after its start. A
   * failure is recent if it came after the start of {@code attempt}, or less than a minute before.
   * All nodes are checked, because the fail count of a single node can expire while the other nodes
   * take their turns.
   */
  private boolean followsFailure(String name, ResourceState attempt) {
    Instant from = Objects.requireNonNullElse(attempt.since(), now).minus(Failure.LASTING);
    return cib.nodes().values().stream()
        .map(node -> node.resource(name))
        .filter(state -> state.unproven() && state.retry() != null)
        .map(ResourceState::failure)
        .anyMatch(failure -> failure != null && failure.at().isAfter(from));
  }
}
