package io.pacekeeper.spring;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;

/**
 * Reports whether a node has ever joined its cluster, for a Kubernetes startup probe.
 *
 * <p>See {@code docs/design/services.md#probes-in-kubernetes}.
 */
final class FirstJoin {
  private volatile boolean joined;

  FirstJoin(HaNode node) {
    node.addListener(event -> {
      if (event instanceof ClusterEvent.Joined) {
        joined = true;
      }
    });
    // An application that declares its own node may have joined with it.
    if (node.localStatus().state() == LocalStatus.State.ONLINE) {
      joined = true;
    }
  }

  /** Spring Boot leaves a status that it does not know out of the health of the application. */
  String status() {
    return joined ? "UP" : "NOT_JOINED";
  }
}
