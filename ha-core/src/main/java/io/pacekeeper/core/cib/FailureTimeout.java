package io.pacekeeper.core.cib;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Computes when the failures of a resource on a node expire: {@code failure-timeout} after the last
 * one. As in Pacemaker, a failure that blocks the resource never expires. Nor does one before the
 * delay of its next attempt is over.
 */
public final class FailureTimeout {
  private FailureTimeout() {}

  /**
   * Returns whether a resource recovers by default: it is a Java service, and nobody has said when
   * it leaves a node or when its failures are forgotten.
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
   * Returns whether the failures in this state have expired. So has a failed start that the node
   * only reports so that other nodes are preferred.
   */
  public static boolean isExpired(ResourceDefinition definition, ResourceState state, Instant now) {
    Instant expiry = expiry(definition, state);
    return (expiry != null && !now.isBefore(expiry))
        || (state.retry() != null && state.failcount() == 0);
  }
}
