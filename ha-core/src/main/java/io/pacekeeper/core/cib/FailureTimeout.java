package io.pacekeeper.core.cib;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Computes when the failures of a resource on a node expire: {@code failure-timeout} after the last
 * failure. As in Pacemaker, a failure with {@code on-fail=block}, which leaves the resource to an
 * administrator, never expires. A failure also does not expire while the delay before its retry is
 * running.
 */
public final class FailureTimeout {
  private FailureTimeout() {}

  /**
   * Returns whether the cluster retries a resource and forgets its failures by its own defaults.
   * That holds for a Java service that sets neither {@code migration-threshold} nor {@code
   * failure-timeout}.
   */
  public static boolean isLeftToCluster(ResourceDefinition definition) {
    return definition.agent() == null
        && definition.migrationThreshold() == 0
        && definition.failureTimeout().isZero();
  }

  /** Returns when the failures in this state expire, or null for never. */
  public static @Nullable Instant expiry(ResourceDefinition definition, ResourceState state) {
    Failure failure = state.failure();
    if (failure == null
        || definition.failureTimeout().isZero()
        || (failure.retry() != null && !failure.retry().due())
        || failure.onFail() == OnFail.BLOCK) {
      return null;
    }
    return failure.at().plus(definition.failureTimeout());
  }

  /**
   * Returns whether the resource's failures on a node have expired. Either {@code failure-timeout}
   * has passed, or the node has expired them itself. In the second case, the node reports a fail
   * count of 0 together with the old failure and its retry, only to make the scheduler prefer other
   * nodes.
   */
  public static boolean isExpired(ResourceDefinition definition, ResourceState state, Instant now) {
    Instant expiry = expiry(definition, state);
    return (expiry != null && !now.isBefore(expiry))
        || (state.retry() != null && state.failcount() == 0);
  }
}
