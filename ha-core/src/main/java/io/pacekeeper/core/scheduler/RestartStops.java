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
 * Finds the stops in a transition (the scheduler's plan of actions) that are part of a restart. The
 * DC records the node of each such stop, so that the resource keeps its stickiness there. The
 * record is needed if a restart involves several nodes, because the start is then planned by a
 * later decision than the stop. That decision would see only a stopped resource, and might start it
 * on another node.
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
    // An administrator's restart begins by disabling the resource, so the transition assigns it no
    // next node. The request then tells whether the stop is a restart. For a shard, the request
    // must name that shard, because a restart of the whole service spreads the shards anew.
    boolean onRequest =
        InstanceName.isNumbered(name) ? requested.contains(name) : !requested.isEmpty();
    return next.isEmpty() ? onRequest : next.contains(action.node());
  }

  /**
   * Returns a copy of {@code nodes} in which each instance that is stopped for a restart is listed
   * in its node's {@code restarting}, as the DC would record it.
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
