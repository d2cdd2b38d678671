package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;

/**
 * The fields that may differ from their defaults if {@link IndependentResources} is to place a
 * resource. Any other difference leaves the resource to the engine. Add a field only if the engine
 * never sees it, or the shortcut treats it alike; {@code ShortcutTermsTest} compares the two.
 */
final class ShortcutTerms {
  private static final AllowedFields<ClusterOptions> OPTIONS =
      new AllowedFields<>(
          ClusterOptions.DEFAULTS,
          // These act through the status of a resource, or through the index.
          "maintenanceMode",
          "startFailureIsFatal",
          "startFailureIsFinal",
          "transition.shutdownLock",
          "transition.shutdownLockLimit",
          "transition.moveLimit",
          "transition.minMembers",
          // These have no effect on placement.
          "maxLease",
          "noQuorumPolicy",
          "clusterDelay",
          "historyLimit",
          "fencing.action",
          "fencing.timeout",
          "fencing.maxAttempts",
          "fencing.concurrent",
          "fencing.priorityDelay",
          "fencing.startup",
          "fencing.weakest",
          "transition.migrationLimit",
          // These have no effect without a health strategy.
          "placement.health.base",
          "placement.health.green",
          "placement.health.yellow",
          "placement.health.red",
          "placement.health.heap",
          "placement.health.load",
          "placement.health.dampening");

  private static final AllowedFields<ResourceDefinition> DEFINITION =
      new AllowedFields<>(
          ResourceDefinition.ofDefaults("any"),
          // The shortcut weighs these.
          "id",
          "priority",
          "stickiness",
          "locations",
          "cloning",
          // The fast path reads these from the constraint graph.
          "group",
          "constraints.colocations",
          "constraints.orders",
          "handling.service",
          // These act through the status of the resource, or only when it has to stop.
          "managed",
          "maintenance",
          "requires",
          "migrationThreshold",
          "failureTimeout",
          "start.timeout",
          "start.onFail",
          "stop.timeout",
          "stop.onFail",
          "monitors",
          "handling.multipleActive",
          "handling.migration",
          "handling.agent",
          "handling.longStop",
          "handling.job",
          // These have no effect without a placement or health strategy.
          "needs.utilization",
          "needs.allowUnhealthyNodes");

  private static final AllowedFields<LocationConstraint> LOCATION =
      new AllowedFields<>(LocationConstraint.onNode("any", 0), "node", "rule", "score");

  private static final AllowedFields<ResourceStatus> STATUS =
      new AllowedFields<>(ResourceStatus.INACTIVE, "active", "unclean", "hold");

  private ShortcutTerms() {}

  static boolean allow(ClusterOptions options) {
    return OPTIONS.test(options);
  }

  static boolean allow(ResourceDefinition one) {
    return DEFINITION.test(one)
        && (one.locations().isEmpty() || one.locations().stream().allMatch(LOCATION));
  }

  static boolean allow(ResourceStatus known) {
    return STATUS.test(known);
  }
}
