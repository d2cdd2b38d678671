package io.pacekeeper.core.scheduler;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.Set;
import java.util.SortedMap;

/**
 * Finds the stops in a transition that are part of a restart. A restart across nodes takes several
 * decisions, and the last one sees only a stopped resource. So the DC records these stops for their
 * node, and the resource keeps its stickiness there.
 *
 * @param requested the resources and shards that an administrator is restarting
 */
public record RestartStops(Transition transition, Set<String> requested) {
  /** Returns whether an action stops an instance that is to start again on the same node. */
  public boolean contain(ResourceAction action) {
    if (action.operation() != Operation.STOP) {
      return false;
    }
    String name = action.resource();
    Set<String> next = AssignedNodes.of(transition.assignment(), name);
    // An administrator's restart disables the resource, so the instance has no next node. A single
    // shard keeps its node only if it alone is restarted, so that restarting all shards spreads
    // them again.
    boolean onRequest =
        InstanceName.isNumbered(name) ? requested.contains(name) : !requested.isEmpty();
    return next.isEmpty() ? onRequest : next.contains(action.node());
  }

  /**
   * Returns the nodes with the instances of these stops added to {@code restarting}, as the DC
   * would record them.
   */
  public SortedMap<String, NodeState> notedIn(SortedMap<String, NodeState> nodes) {
    SetMultimap<String, String> stopped = HashMultimap.create();
    for (Transition.Action action : transition.actions()) {
      if (action instanceof ResourceAction stop && contain(stop)) {
        stopped.put(stop.node(), stop.resource());
      }
    }
    return Maps.transformEntries(
        nodes,
        (name, node) -> node.withRestarting(Sets.union(node.restarting(), stopped.get(name))));
  }
}
