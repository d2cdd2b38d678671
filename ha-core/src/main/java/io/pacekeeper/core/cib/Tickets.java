package io.pacekeeper.core.cib;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the tickets of a cluster mean for its resources and nodes. */
public final class Tickets {
  private Tickets() {}

  /** Returns every ticket that is needed or was granted, with the resources that need it. */
  public static SortedMap<String, List<String>> known(Cib cib) {
    SortedMap<String, List<String>> known = new TreeMap<>();
    cib.tickets().keySet().forEach(name -> known.put(name, new ArrayList<>()));
    for (ResourceDefinition definition : cib.resources().values()) {
      for (TicketConstraint needed : definition.constraints().tickets()) {
        known.computeIfAbsent(needed.ticket(), name -> new ArrayList<>()).add(definition.id());
      }
    }
    return known;
  }

  /** Returns a ticket that keeps a resource from starting, or null. */
  public static @Nullable String missing(
      ResourceDefinition definition, Map<String, TicketStatus> tickets) {
    for (TicketConstraint needed : definition.constraints().tickets()) {
      if (tickets.get(needed.ticket()) != TicketStatus.GRANTED
          && (needed.role() == Role.STARTED || needed.lossPolicy() == LossPolicy.STOP)) {
        return needed.ticket();
      }
    }
    return null;
  }

  /** Returns a ticket whose loss freezes an active resource, or null. */
  public static @Nullable String freezing(
      ResourceDefinition definition, boolean promoted, Map<String, TicketStatus> tickets) {
    for (TicketConstraint needed : definition.constraints().tickets()) {
      if (applies(needed, LossPolicy.FREEZE, promoted)
          && tickets.getOrDefault(needed.ticket(), TicketStatus.REVOKED) == TicketStatus.REVOKED) {
        return needed.ticket();
      }
    }
    return null;
  }

  /**
   * Returns the nodes that are to be fenced, each with the reason. A ticket that was never granted
   * fences no node, so that a new declaration alone cannot end one.
   */
  public static SortedMap<String, String> toFence(Cib cib) {
    SortedMap<String, String> reasons = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      boolean concerned =
          node.membership() == NodeState.Membership.ONLINE
              || node.resources().values().stream().anyMatch(ResourceState::leftRunning);
      String reason = concerned ? reasonToFence(cib, node) : null;
      if (reason != null) {
        reasons.put(node.name(), reason);
      }
    }
    return reasons;
  }

  /** Returns why a revoked ticket fences the host of a node, or null if none does. */
  public static @Nullable String reasonToFence(Cib cib, NodeState node) {
    if (node.maintenance()) {
      return null;
    }
    for (Map.Entry<String, ResourceState> state : node.resources().entrySet()) {
      String ticket = fencing(cib, node, state.getKey(), state.getValue());
      if (ticket != null) {
        String verb = state.getValue().leftRunning() ? "it may still run " : "it runs ";
        return verb + state.getKey() + ", whose ticket " + ticket + " is revoked";
      }
    }
    return null;
  }

  /** Returns whether an earlier JVM may have left a resource running, and no probe can tell. */
  private static boolean isLeftUnseen(NodeState node, String name, ResourceState state) {
    return state.leftRunning()
        && (node.membership() == NodeState.Membership.UNCLEAN
            || FailedProbes.find(node.resources(), name) != null);
  }

  private static @Nullable String fencing(
      Cib cib, NodeState node, String name, ResourceState state) {
    ResourceDefinition definition = cib.resources().get(InstanceName.resource(name));
    if (definition == null || !state.phase().isPossiblyActive() || !cib.manages(definition)) {
      return null;
    }
    if (definition.agent() != null && state.isUnprobed() && !isLeftUnseen(node, name, state)) {
      return null; // The node is fenced if its probe finds the resource.
    }
    boolean promoted = state.promotion().stage().isPossiblyPromoted() || state.leftRunning();
    return fencing(definition, promoted, cib.tickets());
  }

  /** Returns a ticket whose loss fences the hosts of an active resource, or null. */
  public static @Nullable String fencing(
      ResourceDefinition definition, boolean promoted, Map<String, TicketStatus> tickets) {
    for (TicketConstraint needed : definition.constraints().tickets()) {
      if (applies(needed, LossPolicy.FENCE, promoted)
          && tickets.get(needed.ticket()) == TicketStatus.REVOKED) {
        return needed.ticket();
      }
    }
    return null;
  }

  private static boolean applies(TicketConstraint needed, LossPolicy policy, boolean promoted) {
    return needed.lossPolicy() == policy && (promoted || needed.role() == Role.STARTED);
  }
}
