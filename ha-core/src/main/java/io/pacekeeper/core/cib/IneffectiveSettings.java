package io.pacekeeper.core.cib;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.HealthStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds what is declared or set, but has no effect under the cluster's properties. It does no harm,
 * so it does not count against the cluster's health.
 */
public final class IneffectiveSettings {
  private IneffectiveSettings() {}

  /** Returns a sentence for each kind of setting without effect. */
  public static List<String> of(ConfigDocument config, Collection<ResourceDefinition> resources) {
    List<String> warnings = new ArrayList<>();
    ClusterOptions options = config.options();
    if (!options.placement().countsCapacity()) {
      add(
          "the utilization",
          resources.stream().filter(one -> !one.needs().utilization().isEmpty()).toList(),
          "placement-strategy",
          warnings);
    }
    HealthStrategy health = options.placement().health().strategy();
    if (health == HealthStrategy.NONE) {
      add(
          "allow-unhealthy-nodes",
          resources.stream().filter(one -> one.needs().allowUnhealthyNodes()).toList(),
          "node-health-strategy",
          warnings);
    }
    if (!options.equals(ClusterOptions.DEFAULTS)) {
      for (String name : ClusterProperty.changed(options).keySet()) {
        String needed = needed(name, options);
        if (needed != null) {
          warnings.add(sentence(name, needed));
        }
      }
    }
    SortedMap<String, String> declared = DeclaredProperties.of(config);
    config
        .applications()
        .forEach((application, own) ->
            own.properties()
                .forEach((name, value) -> {
                  if (!value.equals(declared.get(name))) {
                    warnings.add(
                        "%s=%s of application %s has no effect, because another application declares %s: declare it only once"
                            .formatted(name, value, application, declared.get(name)));
                  }
                }));
    return warnings;
  }

  /** Returns what has to be set for a property to have an effect, or null if it has one. */
  private static @Nullable String needed(String property, ClusterOptions options) {
    HealthStrategy health = options.placement().health().strategy();
    return switch (property) {
      case "shutdown-lock-limit" -> options.transition().shutdownLock() ? null : "shutdown-lock";
      case "node-health-heap", "node-health-load" ->
          health == HealthStrategy.NONE ? "node-health-strategy" : null;
      case "node-health-base" ->
          health == HealthStrategy.PROGRESSIVE ? null : "node-health-strategy=progressive";
      case "node-health-green", "node-health-yellow", "node-health-red" ->
          health == HealthStrategy.PROGRESSIVE || health == HealthStrategy.CUSTOM
              ? null
              : "node-health-strategy=custom";
      default -> null;
    };
  }

  private static void add(
      String setting, List<ResourceDefinition> resources, String needed, List<String> warnings) {
    if (!resources.isEmpty()) {
      String more = resources.size() > 1 ? " and " + (resources.size() - 1) + " more" : "";
      warnings.add(sentence(setting + " of " + resources.get(0).id() + more, needed));
    }
  }

  private static String sentence(String setting, String needed) {
    return setting + " has no effect: set the cluster property " + needed;
  }
}
