package io.pacekeeper.core.status;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.Objects;

/**
 * Finds the services or instances that are in a crash loop: they start, but soon fail again, on
 * every node. The status shows such a service as active only once it has run for a minute. For
 * example, a service that crashes 10 s after each start never appears healthy between its crashes.
 * The health therefore also stays {@code failed} for the first minute after a start that finally
 * works, unless an administrator runs a cleanup.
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
   * Returns whether the service's current run, {@code attempt}, closely follows a failure that got
   * the service banned from some node. The failure must be no older than one minute before the run
   * began, plus a minute for each earlier run that has failed on the same node. All nodes are
   * checked, because a service in a crash loop moves from node to node, and its failures on the
   * current node may have expired meanwhile.
   */
  private boolean followsFailure(String name, ResourceState attempt) {
    Instant from =
        Objects.requireNonNullElse(attempt.since(), now)
            .minus(Failure.LASTING.multipliedBy(1L + attempt.failcount()));
    return cib.nodes().values().stream()
        .map(node -> node.resource(name))
        .filter(state -> state.unproven() && state.retry() != null)
        .map(ResourceState::failure)
        .anyMatch(failure -> failure != null && failure.at().isAfter(from));
  }
}
