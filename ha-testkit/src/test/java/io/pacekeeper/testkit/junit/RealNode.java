package io.pacekeeper.testkit.junit;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.InMemoryStore;

/** Builds the node of production, on a store in memory. */
final class RealNode extends NodeBuilder<RealNode> {
  private final InMemoryStore store;

  RealNode(InMemoryStore store) {
    this.store = store;
  }

  @Override
  protected RealNode self() {
    return this;
  }

  @Override
  protected ClusterLayer newLayer(String cluster, String node, LeaseOptions lease) {
    return store.newLayer();
  }
}
