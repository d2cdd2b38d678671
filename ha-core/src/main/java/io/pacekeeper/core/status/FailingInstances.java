package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.Objects;

/**
 * Finds the instances that start, but fail on every node. The scheduler returns an instance to a
 * node that has banned it only if no other node is left. Such an attempt does not count as active
 * before it has lasted a minute.
 *
 * <p>See {@code docs/decisions/0082-failed.md}.
 */
record FailingInstances(Cib cib, Instant now) {
  /** Returns whether a start of this instance on this node is only another attempt. */
  boolean has(String name, NodeState node) {
    ResourceState state = node.resource(name);
    return state.unproven() && (state.failcount() >= Failure.LIMIT || followsFailure(name, state));
  }

  /** In a long outage, a node forgets its failures between its turns. */
  private boolean followsFailure(String name, ResourceState attempt) {
    Instant from = Objects.requireNonNullElse(attempt.since(), now).minus(Failure.LASTING);
    return cib.nodes().values().stream()
        .map(node -> node.resource(name))
        .filter(state -> state.unproven() && state.retry() != null)
        .map(ResourceState::failure)
        .anyMatch(failure -> failure != null && failure.at().isAfter(from));
  }
}
