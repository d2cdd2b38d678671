package io.pacekeeper.core.cib;

import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.protocol.FeatureSet;

/**
 * All that this version knows of the feature sets below {@link FeatureSet#PREVIOUS}. No node works
 * at them. But tools read and change such a cluster, and its old nodes may be started again.
 *
 * <p>The readers of old fields are in the package {@code store.json}.
 */
public final class OlderClusters {
  /** The first feature set with tickets, {@code multiple-active} and a minimum of members. */
  public static final int TICKETS = 5;

  /** The first feature set in which claims and constraints may name a shard. */
  public static final int SHARDS = 10;

  /** The first feature set in which the DC finishes a restart. */
  public static final int RESTARTS = 10;

  /** The first feature set whose nodes heed a move to another store, or a restore. */
  public static final int TRANSFERS = 11;

  private static final int AGENTS = 6;
  private static final int COMPRESSION = 6;
  private static final int RETRIED_STARTS = 8;
  private static final int DELETED_LEASES = 9;
  private static final int EXTENDED_CONSTRAINTS = 10;
  private static final int GROUP_SETTINGS = 10;
  private static final int KEPT_RESOURCES = 10;

  private OlderClusters() {}

  /** Returns the lowest feature set whose nodes heed everything in a configuration. */
  public static int needs(ConfigDocument config) {
    if (config.overrides().values().stream()
        .flatMap(all -> all.entrySet().stream())
        .anyMatch(one -> ExtendedConstraint.isOne(one.getKey(), one.getValue()))) {
      return EXTENDED_CONSTRAINTS;
    }
    if (config.applications().containsKey(ConfigDocument.ADMINISTRATOR)
        || config.overrides().containsKey(ConfigDocument.ADMINISTRATOR)
        || config.overrides().values().stream()
            .flatMap(all -> all.values().stream())
            .anyMatch(value -> value.startsWith("ticket "))) {
      return AGENTS;
    }
    return config.options().transition().minMembers() > 0
            || config.overrides().values().stream()
                .anyMatch(all -> all.containsKey("multiple-active"))
        ? TICKETS
        : FeatureSet.OLDEST;
  }

  /** Returns whether the cluster's nodes read compressed documents. */
  public static boolean compresses(ConfigDocument config) {
    return config.featureSet() >= COMPRESSION;
  }

  /** Returns whether every write of its nodes tells a lease from an earlier one of that name. */
  public static boolean comparesLeases(ConfigDocument config) {
    return config.featureSet() >= DELETED_LEASES;
  }

  /** Returns whether its claims, overrides and constraints may name a group. */
  public static boolean namesGroups(ConfigDocument config) {
    return config.featureSet() >= GROUP_SETTINGS;
  }

  /** Returns whether its DC fences no host while the cluster is in maintenance. */
  public static boolean sparesHostsInMaintenance(ConfigDocument config) {
    return config.featureSet() >= KEPT_RESOURCES;
  }

  /** Returns a configuration with the same meaning at a higher feature set. */
  public static ConfigDocument raised(ConfigDocument config, int featureSet) {
    // While start-failure-is-fatal=true was the default, to declare it left no trace in the
    // options.
    ClusterProperty fatal = ClusterProperty.of("start-failure-is-fatal");
    boolean lost =
        config.featureSet() < RETRIED_STARTS
            && config.options().startFailureIsFatal()
            && "true".equals(DeclaredProperties.of(config).get(fatal.name()));
    return (lost ? config.withOptions(fatal.set(config.options(), "true")) : config)
        .withFeatureSet(featureSet);
  }
}
