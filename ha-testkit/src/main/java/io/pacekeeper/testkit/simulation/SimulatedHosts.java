package io.pacekeeper.testkit.simulation;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.invariant.Happening;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Addresses that external agents have added to the hosts. They stay when a JVM dies, until they are
 * stopped or the host is switched off. No address may ever be on two hosts.
 */
public final class SimulatedHosts {
  private final SimulatedCluster cluster;
  private final List<ResourceDefinition> definitions = new ArrayList<>();

  /** The hosts of each address. */
  private final SetMultimap<String, String> active = TreeMultimap.create();

  /** The process that has locked the agent folder of each host. */
  private final Map<String, String> holders = new HashMap<>();

  /** The hosts about which a device or an administrator has said something untrue. */
  private final Set<String> excused = new HashSet<>();

  SimulatedHosts(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Has every node declare two addresses. Call this before the nodes start. */
  public void declareAddresses() {
    Duration timeout = Duration.ofSeconds(2);
    for (String id : List.of("address1", "address2")) {
      definitions.add(
          Resource.of(id, new AgentDefinition("ocf:heartbeat:IPaddr2"))
              .start(timeout, OnFail.RESTART)
              .stop(timeout, OnFail.FENCE)
              .monitor(timeout, timeout)
              .failureTimeout(Duration.ofSeconds(5))
              .build()
              .definition());
    }
  }

  List<ResourceDefinition> definitions() {
    return definitions;
  }

  /** Begins an operation. Returns false if another process of the host has locked the folder. */
  boolean begin(String process, Effect.RunOperation operation) {
    String host = cluster.nodeOf(process);
    if (isLocked(host) && !process.equals(holders.get(host))) {
      return false;
    }
    holders.put(host, process);
    if (operation.operation() == Operation.START) {
      cluster.happen(new Happening.Said(process, "adds " + operation.resource()));
      Set<String> hosts = active.get(operation.resource());
      hosts.add(host);
      if (Sets.difference(hosts, excused).size() > 1) {
        throw new AssertionError(operation.resource() + " is on the hosts " + hosts);
      }
    }
    return true;
  }

  /** Ends an operation, and returns what its agent says. */
  Input.OperationReturned end(
      String process, Effect.RunOperation operation, @Nullable String failure) {
    if (failure != null) {
      return new Input.OperationReturned(operation.id(), failure);
    }
    String host = cluster.nodeOf(process);
    if (operation.operation() == Operation.STOP && active.remove(operation.resource(), host)) {
      cluster.happen(new Happening.Said(process, "removes " + operation.resource()));
    }
    Found found = active.containsEntry(operation.resource(), host) ? Found.STARTED : Found.STOPPED;
    return new Input.OperationReturned(
        operation.id(), null, null, new AgentResult(found, AgentResult.Recovery.HERE));
  }

  /** Returns whether a companion finds a list of what was started. */
  boolean hasList(String host) {
    return holders.containsKey(host);
  }

  /** Has a companion stop everything, which sometimes fails. Returns whether it has succeeded. */
  boolean cleanUp(String host) {
    if (isLocked(host) || cluster.random().chance(0.2)) {
      return false;
    }
    switchOff(host);
    return true;
  }

  void switchOff(String host) {
    active.values().removeIf(host::equals);
  }

  private boolean isLocked(String host) {
    String holder = holders.get(host);
    return holder != null && !cluster.isGone(holder);
  }

  /**
   * Notes what takes the knowledge about a host away, and follows the advice of nodes that wait.
   */
  void observe(Happening happening) {
    if (definitions.isEmpty()) {
      return;
    }
    if (happening instanceof Happening.DeviceLies lie) {
      excused.add(cluster.nodeOf(lie.incarnation()));
    } else if (happening instanceof Happening.Written written) {
      written.changes().stream()
          .filter(change -> change.after() == null)
          .map(Happening.Change::key)
          .filter(
              key -> key.kind() == DocumentKey.Kind.REPORT || key.kind() == DocumentKey.Kind.ORDERS)
          .map(DocumentKey::node)
          .filter(this::isRemoved)
          .forEach(excused::add);
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.JoinDelayed delayed
        && delayed.reason().contains("cannot check that")) {
      cluster.queue().after(Duration.ofSeconds(1).toNanos(), () -> confirm(delayed.node()));
    }
  }

  /** Deleting the report and the orders of a node says that it is gone for good. */
  private boolean isRemoved(String node) {
    return cluster.stored(DocumentKey.report(node)) == null
        && cluster.stored(DocumentKey.orders(node)) == null;
  }

  private void confirm(String node) {
    cluster.powerOff(node, "an administrator");
    Stored stored = cluster.stored(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (lease != null) {
      cluster.store().write(DocumentKey.lease(node), lease.dead(LeaseDocument.Host.OFF));
    }
  }

  /** Returns which address is not on exactly one host, or null. */
  @Nullable String unserved() {
    return definitions.stream()
        .map(ResourceDefinition::id)
        .filter(id -> active.get(id).size() != 1)
        .map(id -> id + " is on the hosts " + active.get(id))
        .findFirst()
        .orElse(null);
  }
}
