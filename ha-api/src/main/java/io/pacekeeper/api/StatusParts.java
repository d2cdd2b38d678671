package io.pacekeeper.api;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Fills in the parts of a status that its constructors and copies are not given. */
final class StatusParts {
  private StatusParts() {}

  /** Returns a status with another time and other warnings. */
  static ClusterStatus copy(ClusterStatus status, Instant moment, List<Warning> warnings) {
    return new ClusterStatus(
        status.stack(),
        status.dc(),
        moment,
        status.lastChange(),
        status.resourcesConfigured(),
        status.maintenanceMode(),
        status.maintenanceClaims(),
        status.stopAllResources(),
        status.nodes(),
        status.resources(),
        status.failures(),
        status.fencing(),
        warnings.stream().map(Warning::text).toList(),
        status.instances(),
        warnings);
  }

  /** Counts resources of which nothing more is known than their status. */
  static List<InstanceCount> onceEach(List<ResourceStatus> resources, boolean stopAll) {
    List<InstanceCount> counts = new ArrayList<>();
    for (ResourceStatus resource : resources) {
      boolean wanted =
          resource.application() != null
              && resource.targetRole() != TargetRole.STOPPED
              && resource.idleBecause() == null
              && !stopAll;
      int active = places(resource, Phase.STARTED);
      int changing = places(resource, Phase.STARTING) + places(resource, Phase.STOPPING);
      counts.add(
          new InstanceCount(resource.id(), false, false, wanted ? 1 : 0, active, changing, null));
    }
    return counts;
  }

  /** Returns warnings with the kinds that are known of their texts. */
  static List<Warning> withKinds(List<String> texts, List<Warning> known) {
    Map<String, Warning> byText = new HashMap<>();
    known.forEach(warning -> byText.put(warning.text(), warning));
    return texts.stream()
        .map(text -> byText.getOrDefault(text, new Warning(Warning.Kind.OTHER, null, text)))
        .toList();
  }

  private static int places(ResourceStatus resource, Phase phase) {
    return (int)
        resource.active().stream()
            .filter(Activity::confirmed)
            .filter(one -> one.phase() == phase)
            .count();
  }
}
