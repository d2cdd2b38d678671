package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.protocol.FeatureSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster properties that applications declare in code. A declared value takes the place of the
 * default, so a value that an administrator has set stays.
 */
public final class DeclaredProperties {
  private static final String MAX_LEASE = "max-lease";

  private DeclaredProperties() {}

  /**
   * Returns a value as the cluster writes it.
   *
   * @throws IllegalArgumentException if the property is unknown, or code cannot give it this value
   */
  public static String checked(String name, String value) {
    ClusterProperty property = ClusterProperty.of(name);
    ClusterOptions options = property.set(ClusterOptions.DEFAULTS, value);
    if (lowersMaxLease(ClusterOptions.DEFAULTS, options)) {
      throw new IllegalArgumentException(
          "code can only raise max-lease, because a node does not know the leases of all others:"
              + " use pk property set "
              + MAX_LEASE
              + "="
              + value);
    }
    return property.value(options);
  }

  /** Returns the declared values, by name. If applications differ, the first by name wins. */
  public static SortedMap<String, String> of(ConfigDocument config) {
    TreeMap<String, String> declared = new TreeMap<>();
    config.applications().values().forEach(one -> one.properties().forEach(declared::putIfAbsent));
    return declared;
  }

  /** Returns a configuration with other declarations, and the options that follow from them. */
  public static ConfigDocument apply(
      ConfigDocument config, SortedMap<String, Application> applications) {
    ConfigDocument next = config.withApplications(applications);
    SortedMap<String, String> before = of(config);
    SortedMap<String, String> after = of(next);
    ClusterOptions options = config.options();
    for (ClusterProperty property : ClusterProperty.byName().values()) {
      String was = before.getOrDefault(property.name(), property.defaultValue());
      String wanted = after.getOrDefault(property.name(), property.defaultValue());
      if (!wanted.equals(was) && property.value(options).equals(was)) {
        options = changed(options, property, wanted);
      }
    }
    return next.withOptions(options);
  }

  /**
   * Returns a configuration that is about to work at a newer feature set. Before {@link
   * FeatureSet#UNATTENDED}, a declared {@code start-failure-is-fatal=true} was the default and left
   * no trace in the options.
   */
  public static ConfigDocument upgraded(ConfigDocument config) {
    ClusterProperty property = ClusterProperty.of("start-failure-is-fatal");
    boolean lost =
        config.featureSet() < FeatureSet.UNATTENDED
            && config.options().startFailureIsFatal()
            && "true".equals(of(config).get(property.name()));
    return lost ? config.withOptions(property.set(config.options(), "true")) : config;
  }

  private static ClusterOptions changed(
      ClusterOptions options, ClusterProperty property, String value) {
    try {
      ClusterOptions changed = property.set(options, value);
      return lowersMaxLease(options, changed) ? options : changed;
    } catch (IllegalArgumentException ofANewerVersion) {
      return options;
    }
  }

  private static boolean lowersMaxLease(ClusterOptions before, ClusterOptions after) {
    return after.maxLease().compareTo(before.maxLease()) < 0;
  }
}
