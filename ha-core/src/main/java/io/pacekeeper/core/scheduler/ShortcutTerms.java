package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.HealthOptions;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.PlacementStrategy;
import io.pacekeeper.core.document.TransitionOptions;
import java.util.List;

/**
 * The settings with which {@link IndependentResources} decides as the engine does.
 *
 * <p>Each check copies the allowed fields into a new record, and compares that with the original. A
 * new field has its default in the copy, so any other value goes to the engine until the field is
 * copied here. {@code ShortcutTermsTest} then compares its decisions with those of the engine.
 */
final class ShortcutTerms {
  private ShortcutTerms() {}

  static boolean allow(ClusterOptions options) {
    TransitionOptions transition = options.transition();
    HealthOptions health = options.placement().health();
    return options.equals(
        new ClusterOptions(
            /* symmetricCluster= */ true,
            options.maintenanceMode(),
            /* stopAllResources= */ false,
            options.startFailureIsFatal(),
            options.maxLease(),
            options.fencing(),
            options.noQuorumPolicy(),
            options.clusterDelay(),
            options.historyLimit(),
            new TransitionOptions(
                /* batchLimit= */ 0,
                /* nodeActionLimit= */ 0,
                transition.shutdownLock(),
                transition.shutdownLockLimit(),
                transition.moveLimit(),
                transition.migrationLimit(),
                transition.minMembers()),
            new PlacementOptions(
                PlacementStrategy.DEFAULT,
                new HealthOptions(
                    HealthStrategy.NONE,
                    health.base(),
                    health.green(),
                    health.yellow(),
                    health.red(),
                    health.heap(),
                    health.load(),
                    health.dampening()))));
  }

  static boolean allow(ResourceDefinition one) {
    // The monitors of a clone may be invalid in a copy that is none.
    return one.cloning() == null
        && one.equals(
            new ResourceDefinition(
                one.id(),
                one.priority(),
                one.stickiness(),
                TargetRole.STARTED,
                one.managed(),
                one.maintenance(),
                one.requires(),
                one.migrationThreshold(),
                one.failureTimeout(),
                one.start(),
                one.stop(),
                one.monitors(),
                allowed(one.locations()),
                /* group= */ null,
                /* cloning= */ null,
                ResourceConstraints.NONE,
                allowed(one.needs()),
                allowed(one.handling())));
  }

  static boolean allow(ResourceStatus known) {
    return known.equals(
        new ResourceStatus(
            known.active(),
            known.unclean(),
            /* failures= */ List.of(),
            known.hold(),
            /* stopped= */ null,
            /* lock= */ null));
  }

  private static List<LocationConstraint> allowed(List<LocationConstraint> locations) {
    return locations.isEmpty()
        ? locations
        : locations.stream()
            .map(one -> new LocationConstraint(one.node(), one.rule(), one.score()))
            .toList();
  }

  private static ResourceNeeds allowed(ResourceNeeds needs) {
    return needs.equals(ResourceNeeds.NONE)
        ? needs
        : new ResourceNeeds(needs.utilization(), needs.allowUnhealthyNodes());
  }

  private static ResourceHandling allowed(ResourceHandling handling) {
    return new ResourceHandling(
        handling.multipleActive(),
        handling.migration(),
        /* notifyTimeout= */ null,
        handling.agent());
  }
}
