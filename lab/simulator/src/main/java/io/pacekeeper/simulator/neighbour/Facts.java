package io.pacekeeper.simulator.neighbour;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.simulator.neighbour.Instance.State;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the services do, and what was done to the cluster. Nothing here comes from the scheduler.
 */
final class Facts {
  /** Seconds until the cluster knows that a host is gone. */
  private static final int LOST_HOST = 25;

  final Workload workload;
  final Set<String> living = new TreeSet<>();
  final Set<String> leaving = new HashSet<>();
  final Set<String> standby = new TreeSet<>();

  final Set<Service> disabled = new HashSet<>();

  /** Whether the job is in a run. */
  BooleanSupplier inRun = () -> false;

  /** The nodes to which administrators have moved services. */
  final Map<Service, String> moved = new LinkedHashMap<>();

  /** When nodes have lost their hosts. */
  final Map<String, Double> hostsLost = new LinkedHashMap<>();

  private final Multiset<String> deaths = HashMultiset.create();
  private final World world;
  private final Map<String, Instance> byName = new LinkedHashMap<>();
  private final ListMultimap<String, Instance> byService = ArrayListMultimap.create();

  Facts(Workload workload, World world) {
    this.workload = workload;
    this.world = world;
    for (Service service : workload.services()) {
      if (service.isSingle()) {
        add(service, service.id(), "");
      }
      for (int i = 0; i < service.shards(); i++) {
        add(service, InstanceName.of(service.id(), i), "");
      }
    }
  }

  private void add(Service service, String name, String node) {
    Instance instance = new Instance(service, name, node);
    if (byName.putIfAbsent(name + node, instance) == null) {
      byService.put(service.id(), instance);
    }
  }

  void joined(String node) {
    living.add(node);
    workload.services().stream().filter(Service::isClone).forEach(one -> add(one, one.id(), node));
  }

  double now() {
    return world.nanos() / 1e9;
  }

  Collection<Instance> all() {
    return byName.values();
  }

  List<Instance> of(Service service) {
    return byService.get(service.id());
  }

  Instance get(String name, String node) {
    Instance found = byName.get(name);
    return found != null ? found : Objects.requireNonNull(byName.get(name + node));
  }

  boolean isOpen(String node) {
    return living.contains(node) && !leaving.contains(node) && !standby.contains(node);
  }

  /** Returns the lost nodes that the cluster may still take for alive. */
  List<String> unnoticed() {
    return hostsLost.entrySet().stream()
        .filter(lost -> now() - lost.getValue() < LOST_HOST)
        .map(Map.Entry::getKey)
        .toList();
  }

  List<String> openNodes() {
    return living.stream().filter(this::isOpen).toList();
  }

  /** Returns the nodes on which an instance is allowed. */
  List<String> nodesFor(Instance one) {
    Service with = one.service.ties().with();
    Instance beside = with == null ? null : of(with).get(0);
    return living.stream()
        .filter(node -> isOpen(node) && (!one.service.isClone() || one.node.equals(node)))
        .filter(node -> !disabled.contains(one.service))
        .filter(node -> beside == null || !beside.goesOn() || beside.isOn(node))
        .toList();
  }

  /** Returns the instances that have to be on one node with this one, itself included. */
  List<Instance> unit(Instance one) {
    return one.service.isSingle()
        ? workload.unit(one.service).stream().map(service -> of(service).get(0)).toList()
        : List.of(one);
  }

  /**
   * Returns whether an administrator has moved an instance, or one beside it, to a node of this
   * kind.
   */
  boolean isMoved(Instance one, Predicate<String> target) {
    return unit(one).stream()
        .map(it -> moved.get(it.service))
        .anyMatch(node -> node != null && target.test(node));
  }

  /** Returns the memory of a node without that of some of its instances. */
  int free(String node, Predicate<Instance> counted) {
    return workload.capacity()
        - memory(all().stream().filter(one -> one.isOn(node)).filter(counted));
  }

  static int memory(Stream<Instance> instances) {
    return instances.mapToInt(one -> one.service.memory()).sum();
  }

  /** Returns the instances whose starts a node has accepted, and not begun. */
  Stream<Instance> expectedOn(String node) {
    Stored stored = world.stored(DocumentKey.report(node));
    return stored != null && stored.document() instanceof ReportDocument report
        ? report.resources().entrySet().stream()
            .filter(one -> one.getValue().phase() == ResourceState.Phase.STARTING)
            .map(one -> get(one.getKey(), node))
            .filter(one -> !one.isActive())
        : Stream.empty();
  }

  /** Returns the instances that were to start on two JVMs when these died. */
  List<Instance> suspects() {
    return all().stream().filter(one -> deaths.count(one.name) >= 2).toList();
  }

  void take(Happening happening) {
    if (happening instanceof Happening.OperationBegan began) {
      String node = world.nodeOf(began.process());
      Instance one = get(began.resource(), node);
      one.node = node;
      one.token = began.token();
      switch (began.operation()) {
        case START -> one.become(State.STARTING, now());
        case STOP -> one.become(State.STOPPING, now());
        default -> one.inMonitor = true;
      }
    } else if (happening instanceof Happening.Called called
        && called.operation().operation() == Operation.STOP) {
      Instance one = get(called.operation().resource(), world.nodeOf(called.process()));
      one.stopsSlowly = called.operation().timeout().toSeconds() > 60;
    } else if (happening instanceof Happening.OperationEnded ended) {
      ended(get(ended.resource(), world.nodeOf(ended.process())), ended);
    } else if (happening instanceof Happening.ProcessEnded ended) {
      String node = world.nodeOf(ended.process());
      Stream.concat(
              expectedOn(node),
              all().stream().filter(one -> one.isOn(node) && one.state == State.STARTING))
          .forEach(one -> deaths.add(one.name));
      living.remove(node);
      leaving.remove(node);
      all().forEach(one -> one.failedStarts.remove(node));
      all().stream().filter(one -> one.isOn(node)).forEach(one -> one.become(State.DOWN, now()));
    }
  }

  private void ended(Instance one, Happening.OperationEnded ended) {
    boolean failed = ended.failure() != null;
    if (one.inMonitor) {
      one.monitorEndedAt = now();
    }
    one.inMonitor = false;
    one.checkedAt = now();
    if (ended.operation() == Operation.START) {
      one.balancing = false;
      one.failedAt = failed ? now() : Instance.NEVER;
      if (failed) {
        one.failedStarts.put(one.node, now());
      }
      one.become(failed ? State.FAILED : State.RUNNING, now());
    } else if (ended.operation() == Operation.STOP) {
      one.become(State.DOWN, now());
    } else if (failed) {
      one.become(State.FAILED, now());
    }
  }
}
