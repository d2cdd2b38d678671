package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Failure;
import org.jspecify.annotations.Nullable;

/**
 * What the configuration of the cluster says about failures.
 *
 * @param startFailureIsFatal whether a failed start bans the resource from the node
 * @param retries whether a Java service is retried on a node that has banned the service, when no
 *     other node is left
 * @param forgets whether the failures of Java services are forgotten by default
 */
public record FailureRules(boolean startFailureIsFatal, boolean retries, boolean forgets) {
  /** Returns the rules of a configuration; Pacemaker's if there is none. */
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
   * Returns whether a failure counts towards {@link Failure#LIMIT}, at which a service is banned
   * from the node. Failures count only if the configuration both bans and retries a failed start,
   * so that reaching the limit never bans a service for ever.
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
