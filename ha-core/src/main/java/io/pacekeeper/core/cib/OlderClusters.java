package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.ConfigDocument;

/**
 * Migrates a configuration that was written at an older feature set (protocol version). The package
 * {@code store.json} reads the old fields.
 */
public final class OlderClusters {
  private static final int RETRIED_STARTS = 8;

  private OlderClusters() {}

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
