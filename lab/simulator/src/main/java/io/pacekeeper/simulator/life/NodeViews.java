package io.pacekeeper.simulator.life;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.LocalStatus.ResourceState;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.LocalView;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.simulator.life.ObservedCalls.Running;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes what a node tells its application from what its controller knows. */
record NodeViews(ObservedCalls observed, ClusterStatus stored, Instant now) {
  Rest.Node of(Model.Node node, LocalView view) {
    List<Stored> documents = view.knowledge().documents();
    ClusterStatus recent = documents == null ? stored : ClusterView.of(documents, now).status();
    return new Rest.Node(local(node, view), view.isInTouch() ? recent : null);
  }

  /** Simulated operations have no activations, so the observed calls say what is active. */
  private LocalStatus local(Model.Node node, LocalView view) {
    LocalStatus known =
        LocalView.status(
            "life",
            node.name,
            NodeOptions.DEFAULTS.lease().length(),
            node.declared.keySet().stream().map(Feature::resource).toList(),
            new ActiveResources(() -> {}),
            view);
    SortedMap<String, ResourceState> resources = new TreeMap<>(known.resources());
    resources.replaceAll((id, state) -> withInstances(node.name, id, state));
    return new LocalStatus(
        known.cluster(),
        known.node(),
        known.state(),
        known.connected(),
        known.lease(),
        known.leaseLength(),
        known.dc(),
        known.members(),
        resources,
        known.peers());
  }

  private ResourceState withInstances(String node, String id, ResourceState state) {
    Map<Role, Integer> instances = new EnumMap<>(Role.class);
    Role role = null;
    for (Running one : observed.running(id)) {
      if (one.node.equals(node)) {
        role = one.promoted ? Role.PROMOTED : state.promotable() ? Role.UNPROMOTED : Role.STARTED;
        instances.merge(role, 1, Integer::sum);
      }
    }
    return new ResourceState(
        role,
        state.since(),
        state.promotable(),
        state.wanted(),
        state.failcount(),
        state.blocked(),
        instances);
  }
}
