package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * The cluster's options for transitions, with Pacemaker's names and meanings.
 *
 * @param batchLimit how many actions may be ordered of all nodes and not done, or 0 for no limit
 *     ({@code batch-limit})
 * @param nodeActionLimit the same for one node ({@code node-action-limit})
 * @param shutdownLock whether the resources of a leaving node are reserved for it until it is back
 *     ({@code shutdown-lock})
 * @param shutdownLockLimit for how long at most, or zero for no limit ({@code shutdown-lock-limit})
 * @param moveLimit how often something may be stopped or demoted on the same node within an hour
 *     while nothing fails or is changed, or 0 for no limit ({@code move-limit}, which Pacemaker
 *     does not have)
 * @param migrationLimit in how many live migrations a node may take part at once, or 0 for no limit
 *     ({@code migration-limit})
 * @param minMembers how many nodes must be online for anything to start ({@code min-members}, which
 *     Pacemaker does not have)
 */
public record TransitionOptions(
    int batchLimit,
    int nodeActionLimit,
    boolean shutdownLock,
    Duration shutdownLockLimit,
    int moveLimit,
    int migrationLimit,
    int minMembers) {
  /** As many states of the largest size as fit into the report of a node. */
  public static final int DEFAULT_MIGRATION_LIMIT = 4;

  /** Far more often than anything moves without a reason. */
  public static final int DEFAULT_MOVE_LIMIT = 10;

  /** Every option at its default: hardly any limit, and nothing is kept for anybody. */
  public static final TransitionOptions DEFAULTS =
      new TransitionOptions(0, 0, false, Duration.ZERO);

  public TransitionOptions {
    shutdownLockLimit = Durations.atMostTenYears(shutdownLockLimit);
    requireCount("batch-limit", batchLimit);
    requireCount("node-action-limit", nodeActionLimit);
    requireCount("move-limit", moveLimit);
    requireCount("migration-limit", migrationLimit);
    requireCount("min-members", minMembers);
    if (shutdownLockLimit.isNegative() || shutdownLockLimit.toMillis() % 1000 != 0) {
      throw new IllegalArgumentException(
          "shutdown-lock-limit must be whole seconds, or zero for no limit, but it is "
              + Durations.format(shutdownLockLimit));
    }
  }

  /** Creates options with the default limit of moves. */
  public TransitionOptions(
      int batchLimit, int nodeActionLimit, boolean shutdownLock, Duration shutdownLockLimit) {
    this(
        batchLimit,
        nodeActionLimit,
        shutdownLock,
        shutdownLockLimit,
        DEFAULT_MOVE_LIMIT,
        DEFAULT_MIGRATION_LIMIT,
        /* minMembers= */ 0);
  }

  private static void requireCount(String name, int value) {
    if (value < 0) {
      throw new IllegalArgumentException(
          name + " must be 0 (no limit) or more, but it is " + value);
    }
  }
}
