package io.pacekeeper.simulator.release;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node with the release that it runs.
 *
 * @param place its place in the deployment, from 1 on, which a node with a new name takes over
 */
record Node(String name, int place, Release release) {
  /** Returns the only node of another application, whose service starts after this one. */
  static Node neighbour(String first) {
    Service report = new Service("report", Map.of(Option.AFTER, first));
    return new Node("neighbour", 0, Release.EMPTY.named("N", "reports", 1).with(report));
  }

  /** Returns what its code declares of a service, or null if it has no code for it. */
  @Nullable Service service(String id) {
    Service service = release.services().get(id);
    return service != null && service.isIn(place) ? service : null;
  }

  Node with(Release other) {
    return new Node(name, place, other);
  }

  boolean isNeighbour() {
    return place == 0;
  }

  @Override
  public String toString() {
    return name + " (" + release + ")";
  }
}
