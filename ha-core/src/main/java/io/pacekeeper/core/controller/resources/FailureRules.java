package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's settings for handling failed resources.
 *
 * @param startFailureIsFatal whether a failed start bans the resource from the node
 * @param retries whether a Java service that is banned from a node is tried there again when no
 *     other node can run the service
 * @param forgets whether the failures of a Java service expire even without a {@code
 *     failure-timeout}
 */
public record FailureRules(boolean startFailureIsFatal, boolean retries, boolean forgets) {
  /**
   * Returns the rules that a configuration sets. Without a configuration, the defaults of Linux's
   * Pacemaker apply: a failed start bans the resource from the node, with no retry and no expiry.
   */
  public static FailureRules of(@Nullable ConfigDocument config) {
    if (config == null) {
      return new FailureRules(true, false, false);
    }
    return new FailureRules(
        config.options().startFailureIsFatal(), !config.options().startFailureIsFinal(), true);
  }

  FailureRules withStartsThatMayFail() {
    return new FailureRules(false, retries, forgets);
  }

  /**
   * Returns whether the last failure of a service is forgotten by default after some time, without
   * a configured {@code failure-timeout} or an administrator's cleanup.
   */
  boolean expiresByDefault(LocalResource service, ResourceDefinition definition) {
    Failure failure = service.failures.last();
    if (failure == null || !forgets || !FailureTimeout.isLeftToCluster(definition)) {
      return false;
    }
    return (restarts(failure.onFail()) || failure.onFail() == OnFail.DEMOTE)
        && failure.operation() != Operation.STOP
        && (!service.failures.bans() || retries);
  }

  /**
   * Returns whether a failure counts towards {@link Failure#LIMIT}, the number of failures that
   * bans a service from the node. Nothing counts if the cluster has turned off bans after failed
   * starts. Nothing counts if it has turned off retries either, because the ban would then last for
   * ever.
   */
  boolean countsTowardsLimit(Operation operation, OnFail onFail, ResourceDefinition definition) {
    return startFailureIsFatal
        && retries
        && FailureTimeout.isLeftToCluster(definition)
        && restarts(definition.start().onFail())
        && restarts(onFail)
        && operation != Operation.STOP;
  }

  private static boolean restarts(OnFail onFail) {
    return onFail == OnFail.RESTART || onFail == OnFail.FENCE;
  }
}
