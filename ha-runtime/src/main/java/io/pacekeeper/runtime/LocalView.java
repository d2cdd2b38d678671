package io.pacekeeper.runtime;

import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.promise.PeerKnowledge;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.WantedInstances;
import io.pacekeeper.runtime.operation.ActiveResources;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells what a node knows, from memory. What the controller said last is checked against the clock,
 * so that a node whose threads hang does not look alive.
 *
 * @param knowledge what the controller said last
 * @param remaining the nanoseconds until the lease expires
 * @param nanoTime the monotonic clock of the node
 */
@ToolApi
public record LocalView(NodeKnowledge knowledge, LongSupplier remaining, LongSupplier nanoTime) {

  /** What all instances of a resource on this node have reported. */
  private record Reported(@Nullable Instant since, int failcount, boolean blocked) {
    static final Reported NOTHING = new Reported(null, 0, false);

    Reported and(ResourceState state) {
      Instant other = state.since();
      boolean earlier = other != null && (since == null || other.isBefore(since));
      return new Reported(
          earlier ? other : since,
          Math.max(failcount, state.failcount()),
          blocked || state.phase() == ResourceState.Phase.BLOCKED);
    }
  }

  /**
   * Returns the status of a node.
   *
   * @param length the length of its lease
   * @param view what it knows, or null if it is not started
   */
  public static LocalStatus status(
      String cluster,
      String node,
      Duration length,
      Collection<Resource> resources,
      ActiveResources active,
      @Nullable LocalView view) {
    if (view == null) {
      SortedMap<String, LocalStatus.ResourceState> inactive = new TreeMap<>();
      for (Resource resource : resources) {
        inactive.put(resource.id(), inactive(resource));
      }
      return new LocalStatus(
          cluster,
          node,
          LocalStatus.State.OFFLINE,
          false,
          Duration.ZERO,
          length,
          null,
          new TreeSet<>(),
          inactive);
    }
    NodeKnowledge known = view.knowledge;
    Duration lease = Duration.ofNanos(Math.max(0, view.remaining.getAsLong()));
    return new LocalStatus(
        cluster,
        node,
        state(known.state(), lease),
        known.connected(),
        lease,
        length,
        known.dc(),
        known.members(),
        view.resources(resources, active),
        view.peers(lease));
  }

  private LocalStatus.@Nullable Peers peers(Duration lease) {
    PeerKnowledge peers = knowledge.peers();
    if (peers == null) {
      return null;
    } else if (lease.isZero()) {
      return new LocalStatus.Peers(Set.of(), peers.unreached(), Duration.ZERO);
    }
    Long stopsAt = peers.stopsAtNanos();
    long left = stopsAt == null ? 0 : Math.max(0, stopsAt - nanoTime.getAsLong());
    return new LocalStatus.Peers(peers.witnesses(), peers.unreached(), Duration.ofNanos(left));
  }

  private static LocalStatus.ResourceState inactive(Resource resource) {
    boolean promotable = resource.definition().isPromotable();
    return new LocalStatus.ResourceState(null, null, promotable, null, 0, false);
  }

  /**
   * Returns whether the node is a connected member with a lease, so that what it knows is current.
   */
  public boolean isInTouch() {
    LocalStatus.State said = knowledge.state();
    PeerKnowledge peers = knowledge.peers();
    return knowledge.connected()
        && (peers == null || peers.stopsAtNanos() == null)
        && remaining.getAsLong() > 0
        && (said == LocalStatus.State.ONLINE || said == LocalStatus.State.LEAVING);
  }

  /**
   * Returns the resources of agents that this node runs for the cluster without declaring them,
   * each with whether it is promotable.
   */
  Map<String, Boolean> hosted() {
    Map<String, Boolean> hosted = new HashMap<>();
    if (hostsAgents()) {
      for (ResourceDefinition definition : knowledge.effective().definitions().values()) {
        if (definition.agent() != null) {
          hosted.put(definition.id(), definition.isPromotable());
        }
      }
    }
    return hosted;
  }

  /** Returns the definition of a resource that this node can run through an external agent. */
  Optional<ResourceDefinition> hosted(String id) {
    ResourceDefinition found = hostsAgents() ? knowledge.effective().definitions().get(id) : null;
    return found == null || found.agent() == null ? Optional.empty() : Optional.of(found);
  }

  private boolean hostsAgents() {
    ReportDocument report = knowledge.report();
    return report != null && report.probes().everything();
  }

  /** Returns the state that the clock allows. */
  static LocalStatus.State state(LocalStatus.State said, Duration lease) {
    boolean member = said == LocalStatus.State.ONLINE || said == LocalStatus.State.LEAVING;
    return member && lease.isZero() ? LocalStatus.State.LOST : said;
  }

  private SortedMap<String, LocalStatus.ResourceState> resources(
      Collection<Resource> resources, ActiveResources active) {
    Map<String, Reported> reported = reported(knowledge.report());
    SortedMap<String, LocalStatus.ResourceState> result = new TreeMap<>();
    Map<String, Boolean> promotable = hosted();
    resources.forEach(one -> promotable.put(one.id(), one.definition().isPromotable()));
    for (Map.Entry<String, Boolean> resource : promotable.entrySet()) {
      String id = resource.getKey();
      Role role = active.find(id).map(activation -> activation.role()).orElse(null);
      Reported state = reported.getOrDefault(id, Reported.NOTHING);
      result.put(
          id,
          new LocalStatus.ResourceState(
              role,
              role == null ? null : state.since(),
              resource.getValue(),
              WantedInstances.configured(id, knowledge.effective()),
              state.failcount(),
              state.blocked(),
              active.count(id)));
    }
    return result;
  }

  private static Map<String, Reported> reported(@Nullable ReportDocument report) {
    Map<String, Reported> result = new HashMap<>();
    if (report != null) {
      report
          .resources()
          .forEach((name, state) ->
              result.merge(
                  InstanceName.resource(name),
                  Reported.NOTHING.and(state),
                  (one, other) -> one.and(state)));
    }
    return result;
  }
}
