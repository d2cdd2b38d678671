package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Where a resource or shard is.
 *
 * @param places sorted by node; empty if it is stopped
 */
record Whereabouts(List<Place> places) {
  /** An instance on a node. Its phase is unknown if the node is lost. */
  record Place(String node, Phase phase, boolean promoted) {
    private static Place of(Activity at) {
      boolean stale = !at.confirmed() && at.phase() != Phase.STARTING;
      return new Place(at.node(), stale ? Phase.UNKNOWN : at.phase(), at.role() == Role.PROMOTED);
    }

    private String text() {
      return switch (phase) {
        case STARTED -> (promoted ? "promoted on " : "on ") + node;
        case UNKNOWN -> "possibly on " + node;
        default -> phase.name().toLowerCase(Locale.ROOT) + " on " + node;
      };
    }
  }

  static Whereabouts of(List<Activity> active) {
    return new Whereabouts(
        active.stream().map(Place::of).sorted(Comparator.comparing(Place::node)).toList());
  }

  String text() {
    return places.isEmpty()
        ? "stopped"
        : places.stream().map(Place::text).collect(Collectors.joining(" and "));
  }
}
