package io.pacekeeper.api;

import java.time.Duration;

/**
 * The timeouts of a live migration, in which a resource takes its state along to another node.
 *
 * @param toTimeout the timeout of {@link ResourceAgent#migrateTo}
 * @param fromTimeout the timeout of {@link ResourceAgent#migrateFrom}
 */
public record MigrationPolicy(Duration toTimeout, Duration fromTimeout) {
  /** The size limit of a state, which travels through the cluster's store: 64 KiB. */
  public static final int MAX_STATE_BYTES = 64 * 1024;

  public MigrationPolicy {
    toTimeout = OperationDefinition.checkedTimeout(toTimeout);
    fromTimeout = OperationDefinition.checkedTimeout(fromTimeout);
  }
}
