package io.pacekeeper.core.cib;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.protocol.FeatureSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Finds the feature set that a configuration needs. Nodes with an older one would ignore parts of
 * it.
 */
public final class FeatureNeeds {
  private static final Set<String> INSTANCES =
      Set.of(
          "clone-max",
          "clone-min",
          "clone-node-max",
          "interleave",
          "ordered",
          "promoted-max",
          "promoted-node-max");
  private static final Set<String> OPERATIONS = Set.of("promote", "demote", "promoted-monitor");

  private FeatureNeeds() {}

  /** Returns the lowest {@link FeatureSet} that supports everything in a configuration. */
  public static int of(ConfigDocument config) {
    if (config.overrides().values().stream()
        .flatMap(all -> all.entrySet().stream())
        .anyMatch(one -> ExtendedConstraint.isOne(one.getKey(), one.getValue()))) {
      return FeatureSet.EXTENDED_CONSTRAINTS;
    }
    if (config.applications().containsKey(ConfigDocument.ADMINISTRATOR)
        || config.overrides().containsKey(ConfigDocument.ADMINISTRATOR)
        || config.overrides().values().stream()
            .flatMap(all -> all.values().stream())
            .anyMatch(value -> value.startsWith("ticket "))) {
      return FeatureSet.AGENTS;
    }
    if (config.options().transition().minMembers() > 0
        || config.overrides().values().stream()
            .anyMatch(all -> all.containsKey("multiple-active"))) {
      return FeatureSet.FULL_POLICY;
    }
    boolean placement = !config.options().placement().equals(ClusterOptions.DEFAULTS.placement());
    boolean transition =
        !config.options().transition().equals(ClusterOptions.DEFAULTS.transition());
    for (SortedMap<String, String> overrides : config.overrides().values()) {
      for (Map.Entry<String, String> override : overrides.entrySet()) {
        placement |= isOfPlacement(override.getKey());
        transition |= isLater(override.getKey(), override.getValue().toLowerCase(Locale.ROOT));
      }
    }
    return Math.max(
        placement ? FeatureSet.PLACEMENT : FeatureSet.OLDEST,
        transition ? FeatureSet.TRANSITIONS : FeatureSet.OLDEST);
  }

  /**
   * Returns whether nodes below {@link FeatureSet#FULL_POLICY} must not run a resource: they would
   * start it without its ticket, or could not read its definition.
   */
  public static boolean needsFullPolicy(ResourceDefinition definition) {
    return !definition.constraints().tickets().isEmpty()
        || (definition.group() != null
            && (definition.isPromotable() || definition.isGloballyUnique()));
  }

  private static boolean isOfPlacement(String name) {
    return name.startsWith(Overrides.UTILIZATION) || name.equals("allow-unhealthy-nodes");
  }

  private static boolean isLater(String name, String value) {
    String[] words = name.split("\\.", -1);
    return INSTANCES.contains(name)
        || (words.length == 3 && OPERATIONS.contains(words[1]))
        || (name.endsWith(".on-fail") && value.equals("demote"))
        || (name.equals("target-role") && (value.equals("promoted") || value.equals("unpromoted")));
  }
}
