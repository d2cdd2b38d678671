package io.pacekeeper.benchmarks.policy;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.cib.StartOrder;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ClusterOptions;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Creates the scheduler's input for a cluster with the default options. */
final class Cibs {
  private Cibs() {}

  static Cib of(
      SortedMap<String, ResourceDefinition> resources, SortedMap<String, NodeState> nodes) {
    StartOrder order = StartOrder.of(resources);
    return new Cib(
        ClusterOptions.DEFAULTS,
        order.definitions(),
        nodes,
        order.circles(),
        ImmutableSortedMap.of(),
        Set.of(),
        ShardPlacement.NONE,
        ConstraintGraph.of(order.definitions()),
        List.of(),
        List.of());
  }
}
