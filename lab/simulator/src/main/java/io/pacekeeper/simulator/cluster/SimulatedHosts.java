package io.pacekeeper.simulator.cluster;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.cluster.SimulatedMachine.Trouble;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Addresses that external agents have added to the hosts. They stay when a JVM dies, until they are
 * stopped or the host is switched off. No address may ever be on two hosts, even if probes cannot
 * look, or a node comes back under its host name on another machine.
 */
public final class SimulatedHosts {
  private enum Fault {
    NEW_AGENT,
    NEW_FOLDER,
    NEW_MACHINE,
    REBOOT
  }

  private final SimulatedCluster cluster;
  private final List<ResourceDefinition> definitions = new ArrayList<>();

  /** The machines that each node has run on. The last one is its present one. */
  private final ListMultimap<String, SimulatedMachine> machines =
      MultimapBuilder.treeKeys().arrayListValues().build();

  private boolean misbehaving;

  /** The hosts about which a device or an administrator has said something untrue. */
  private final Set<String> excused = new HashSet<>();

  SimulatedHosts(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Has every node declare two addresses. Call this before the nodes start. */
  public void declareAddresses() {
    declare("address1", address -> {});
    declare("address2", address -> {});
  }

  public void declare(String id, Consumer<Resource.Builder> settings) {
    Duration timeout = Duration.ofSeconds(2);
    Resource.Builder address =
        Resource.of(id, new AgentDefinition("ocf:heartbeat:IPaddr2"))
            .start(timeout, OnFail.RESTART)
            .stop(timeout, OnFail.FENCE)
            .monitor(timeout, timeout)
            .failureTimeout(Duration.ofSeconds(5));
    settings.accept(address);
    definitions.add(address.build().definition());
  }

  public List<ResourceDefinition> definitions() {
    return definitions;
  }

  public SimulatedMachine machine(String node) {
    List<SimulatedMachine> all = machines.get(node);
    if (all.isEmpty()) {
      all.add(new SimulatedMachine(node, 0));
    }
    return all.getLast();
  }

  Machine identity(String node) {
    return machine(node).identity();
  }

  /** Has faults strike the hosts at random, if they have addresses. */
  public void misbehave() {
    if (!definitions.isEmpty()) {
      misbehaving = true;
      strikeLater();
    }
  }

  /** Ends the faults. */
  public void behave() {
    misbehaving = false;
    machines.values().forEach(machine -> machine.trouble = Trouble.NONE);
  }

  private void strikeLater() {
    cluster
        .queue()
        .after(
            cluster.random().between(0, Duration.ofSeconds(16).toNanos()),
            () -> {
              if (misbehaving) {
                strike(victim());
                strikeLater();
              }
            });
  }

  /** Returns a node, mostly one whose host has an address. */
  private String victim() {
    SeededRandom random = cluster.random();
    List<SimulatedMachine> hosts = hosts(random.pick(definitions).id());
    return hosts.isEmpty() || random.chance(0.2)
        ? random.pick(cluster.nodes()).name()
        : random.pick(hosts).node;
  }

  /** Kills a node with its companion, as when their container is killed, and changes its host. */
  private void strike(String node) {
    SeededRandom random = cluster.random();
    SimulatedMachine machine = machine(node);
    Fault fault = random.pick(List.of(Fault.values()));
    machine.trouble = random.pick(List.of(Trouble.values()));
    cluster.happen(new Happening.Fault(fault + " of " + machine + ", agent " + machine.trouble));
    if (fault == Fault.NEW_AGENT) {
      return;
    }
    cluster.processes().stream()
        .filter(process -> cluster.nodeOf(process.name()).equals(node))
        .forEach(process -> process.end("killed"));
    cluster.companions().stream()
        .filter(companion -> cluster.nodeOf(companion.name()).equals(node))
        .forEach(companion -> companion.end("killed"));
    switch (fault) {
      case REBOOT -> machine.reboot();
      case NEW_MACHINE -> machines.put(node, new SimulatedMachine(node, machines.get(node).size()));
      default -> machine.loseFolder();
    }
    // Often before a device has fenced the host.
    cluster.queue().after(random.logBetween(1_000_000, 5_000_000_000L), cluster.node(node)::start);
  }

  /** Begins an operation. Returns false if another process of the host has locked the folder. */
  boolean begin(String process, Effect.RunOperation operation) {
    SimulatedMachine machine = machine(cluster.nodeOf(process));
    if (isLocked(machine) && !process.equals(machine.holder)) {
      return false;
    }
    machine.holder = process;
    if (operation.operation() == Operation.START) {
      cluster.happen(new Happening.Said(process, "adds " + operation.resource()));
      machine.add(operation.resource());
      List<SimulatedMachine> hosts = hosts(operation.resource());
      if (hosts.stream().filter(host -> !excused.contains(host.node)).count() > 1) {
        throw new AssertionError(operation.resource() + " is on the hosts " + hosts);
      }
    }
    return true;
  }

  public List<SimulatedMachine> hosts(String address) {
    return machines.values().stream().filter(one -> one.addresses.contains(address)).toList();
  }

  /** Ends an operation, and returns what its agent says. */
  Input.OperationReturned end(
      String process, Effect.RunOperation operation, @Nullable String failure) {
    if (failure != null) {
      return new Input.OperationReturned(operation.id(), failure);
    }
    SimulatedMachine machine = machine(cluster.nodeOf(process));
    boolean had = machine.addresses.contains(operation.resource());
    Input.OperationReturned result = machine.end(operation);
    if (had && !machine.addresses.contains(operation.resource())) {
      cluster.happen(new Happening.Said(process, "removes " + operation.resource()));
    }
    return result;
  }

  /** Returns whether a companion finds a list of what was started. */
  boolean hasList(String host) {
    return machine(host).holder != null;
  }

  /** Has a companion stop everything, which sometimes fails. Returns whether it has succeeded. */
  boolean cleanUp(String host) {
    if (isLocked(machine(host)) || cluster.random().chance(0.2)) {
      return false;
    }
    machine(host).stopListed();
    return true;
  }

  /** Switches off every machine that the node has run on. */
  void switchOff(String host) {
    machines.get(host).forEach(SimulatedMachine::reboot);
  }

  private boolean isLocked(SimulatedMachine machine) {
    String holder = machine.holder;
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
      excuse(cluster.nodeOf(lie.incarnation()));
    } else if (happening instanceof Happening.Written written) {
      written.changes().stream()
          .filter(change -> change.after() == null)
          .map(DocumentChange::key)
          .filter(
              key -> key.kind() == DocumentKey.Kind.REPORT || key.kind() == DocumentKey.Kind.ORDERS)
          .map(DocumentKey::node)
          .filter(this::isRemoved)
          .forEach(this::excuse);
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.JoinDelayed delayed
        && delayed.reason().contains("cannot check that")) {
      cluster.queue().after(Duration.ofSeconds(1).toNanos(), () -> confirm(delayed.node()));
    }
  }

  private void excuse(String node) {
    excused.add(node);
    machines.get(node).forEach(machine -> machine.liedAbout = true);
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

  /** A replaced machine that was falsely said to be off is out of the cluster's reach. */
  private boolean isAbandoned(SimulatedMachine host) {
    return host.liedAbout && !host.equals(machine(host.node));
  }

  /** Returns which address is not on exactly one host, or null. */
  @Nullable String unserved() {
    return definitions.stream()
        .map(ResourceDefinition::id)
        .filter(id -> hosts(id).stream().filter(host -> !isAbandoned(host)).count() != 1)
        .map(id -> id + " is on the hosts " + hosts(id))
        .findFirst()
        .orElse(null);
  }
}
