package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.FencingDocument.Means;
import java.time.Duration;
import java.util.Locale;

/**
 * The cluster's options about fencing devices, with Pacemaker's names and meanings.
 *
 * @param action what is done to the host of a node that is fenced ({@code stonith-action}): {@code
 *     OFF} or {@code REBOOT}
 * @param timeout the timeout of devices whose definition sets none ({@code stonith-timeout})
 * @param maxAttempts after how many failures of all levels a node is tried less often ({@code
 *     stonith-max-attempts})
 * @param concurrent whether several nodes are fenced at the same time ({@code concurrent-fencing})
 * @param priorityDelay how much longer is waited before the node with the most important resources
 *     is fenced, if half of the nodes or more are lost ({@code priority-fencing-delay})
 * @param startup whether devices are called for a node that has not been seen since the cluster
 *     started ({@code startup-fencing}); if not, the cluster waits for the end of its lease
 * @param weakest the weakest evidence that proves a node dead ({@code fencing}): {@code LEASE}, or
 *     {@code COMPANION}, with which the end of a lease proves nothing
 */
public record FencingOptions(
    FencingAction action,
    Duration timeout,
    int maxAttempts,
    boolean concurrent,
    Duration priorityDelay,
    boolean startup,
    Means weakest) {
  /** Every option at its default. */
  public static final FencingOptions DEFAULTS =
      new FencingOptions(
          FencingAction.REBOOT, Duration.ofSeconds(60), 10, true, Duration.ZERO, true);

  public FencingOptions {
    timeout = Durations.atMostTenYears(timeout);
    priorityDelay = Durations.atMostTenYears(priorityDelay);
    if (!action.isolates()) {
      throw new IllegalArgumentException(
          "stonith-action is off or reboot, not " + action.name().toLowerCase(Locale.ROOT));
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "stonith-timeout must be longer than zero, but it is " + Durations.format(timeout));
    }
    if (maxAttempts < 1) {
      throw new IllegalArgumentException(
          "stonith-max-attempts must be 1 or more, but it is " + maxAttempts);
    }
    if (priorityDelay.isNegative()) {
      throw new IllegalArgumentException(
          "priority-fencing-delay must be zero or longer, but it is "
              + Durations.format(priorityDelay));
    }
    if (weakest != Means.LEASE && weakest != Means.COMPANION) {
      throw new IllegalArgumentException(
          "fencing is lease or companion, not " + weakest.name().toLowerCase(Locale.ROOT));
    }
  }

  /** Makes the same with which the end of a lease is enough, as by default. */
  public FencingOptions(
      FencingAction action,
      Duration timeout,
      int maxAttempts,
      boolean concurrent,
      Duration priorityDelay,
      boolean startup) {
    this(action, timeout, maxAttempts, concurrent, priorityDelay, startup, Means.LEASE);
  }

  /** Returns whether the end of a lease proves a node dead. */
  public boolean isLeaseEnough() {
    return weakest == Means.LEASE;
  }
}
