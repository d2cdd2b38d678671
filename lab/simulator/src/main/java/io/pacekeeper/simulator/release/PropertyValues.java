package io.pacekeeper.simulator.release;

import com.google.common.collect.ImmutableListMultimap;

/** The values that releases give to cluster properties. None is the default. */
final class PropertyValues {
  static final ImmutableListMultimap<String, String> ALL =
      ImmutableListMultimap.<String, String>builder()
          .put("symmetric-cluster", "false")
          .put("maintenance-mode", "true")
          .put("stop-all-resources", "true")
          .putAll("start-failure-is-fatal", "true", "false")
          .putAll("max-lease", "2min", "3min")
          .putAll("no-quorum-policy", "demote", "suicide")
          .put("cluster-delay", "2min")
          .put("history-limit", "50")
          .put("stonith-action", "off")
          .put("stonith-timeout", "2min")
          .put("stonith-max-attempts", "5")
          .put("concurrent-fencing", "false")
          .put("priority-fencing-delay", "5s")
          .put("startup-fencing", "false")
          .put("fencing", "companion")
          .put("batch-limit", "3")
          .put("node-action-limit", "2")
          .put("shutdown-lock", "true")
          .putAll("shutdown-lock-limit", "10s", "20s")
          .putAll("move-limit", "0", "20")
          .put("migration-limit", "1")
          .put("min-members", "2")
          .putAll("placement-strategy", "utilization", "balanced", "minimal")
          .putAll("node-health-strategy", "migrate-on-red", "progressive")
          .put("node-health-base", "10")
          .put("node-health-green", "5")
          .put("node-health-yellow", "-5")
          .put("node-health-red", "-50")
          .put("node-health-heap", "70%,90%")
          .put("node-health-load", "300%,400%")
          .put("node-health-dampening", "45s")
          .build();

  private PropertyValues() {}
}
