package io.pacekeeper.core.controller.engine;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A {@link TinyCluster} with external agents, and a fencing device that never answers. */
final class TinyHosts {
  /** How an agent fails. */
  enum Trouble {
    /** Every action says "permission denied". */
    DENIED,
    /** Every action says "error". */
    BROKEN,
    /** Only its probe says "error". */
    STALE,
    /** It is not installed. */
    MISSING,
    /** Its probe does not return until the trouble is over. */
    SLOW,
    /** The same for its start. */
    SLOW_START
  }

  static final Machine MACHINE = new Machine("board", "boot", "net");

  final TinyCluster cluster = new TinyCluster();

  /** What runs, as "instance@node". It stays when a node is killed. */
  final Set<String> running = new TreeSet<>();

  /** Those of them that are promoted. */
  final Set<String> promoted = new TreeSet<>();

  /** The troubles, by "instance@node". */
  final Map<String, Trouble> troubles = new HashMap<>();

  /** The starts and stops, as "start instance@node". */
  final List<String> calls = new ArrayList<>();

  /** What runs with former parameters, as "instance@node". */
  final Set<String> outdated = new TreeSet<>();

  /** What the last operation of each kind was told, by "START instance@node". */
  final Map<String, AgentCall> told = new HashMap<>();

  /** The operations that have returned, by node. */
  final ListMultimap<String, Effect.RunOperation> answered = ArrayListMultimap.create();

  /** The operations that do not return yet, as "DEMOTE instance@node". */
  final Set<String> slow = new TreeSet<>();

  /** Those that fail the next time. */
  final Set<String> failOnce = new TreeSet<>();

  private List<Resource.Builder> resources = List.of();
  private long version;
  private int lives;

  /** Sets what the nodes declare that start from now on. */
  void declare(Resource.Builder... declared) {
    resources = List.of(declared);
    version++;
  }

  void start(String... names) {
    Stream.of(names).forEach(name -> start(name, MACHINE));
  }

  void start(String name, Machine machine) {
    Node node =
        cluster
        .new Node(
            new ControllerOptions(
                    name,
                    name + ".example",
                    1,
                    "test",
                    () -> name + "-" + ++lives,
                    resources.stream().map(one -> one.build().definition()).toList(),
                    FencingDefinition.of(
                        List.of(FencingDeviceDefinition.builder("power").build()), List.of()),
                    NodeOptions.DEFAULTS
                        .withLease(LeaseOptions.ofLength(Duration.ofSeconds(8)))
                        .withApplication("shop", version))
                .on(machine));
    node.holdsOperations = true;
    cluster.nodes.put(name, node);
    node.connect();
    for (int second = 0; second < 3; second++) {
      failCallsFor(name);
      pass(1);
    }
  }

  /** Kills a JVM, and writes what its companion says of the host. */
  void kill(String name, LeaseDocument.Host host) {
    cluster.node(name).kill();
    cluster.node(name).expireSession();
    cluster.write(DocumentKey.lease(name), cluster.lease(name).dead(host));
  }

  void leave(String name) {
    cluster.node(name).tell(new Input.LeaveRequested("the test asks for it"));
    pass(3);
  }

  void configure(UnaryOperator<ConfigDocument> change) {
    cluster.write(
        DocumentKey.CONFIG, change.apply(cluster.read(DocumentKey.CONFIG, ConfigDocument.class)));
    pass(1);
  }

  void override(String resource, String name, String value) {
    configure(config ->
        config.withOverrides(new TreeMap<>(Map.of(resource, new TreeMap<>(Map.of(name, value))))));
  }

  void ticket(String name, TicketStatus status) {
    configure(config -> config.withTicket(name, status));
  }

  ResourceState state(String resource, String node) {
    return view().cib().nodes().get(node).resource(resource);
  }

  List<String> warnings() {
    return view().status().warnings();
  }

  Explanation explain(String resource) {
    return view().explain(resource);
  }

  ClusterView view() {
    return ClusterView.of(cluster.store.values(), cluster.now().wall());
  }

  /** The device switches nothing off, and a node joins only between two calls. */
  void failCallsFor(String name) {
    for (Node caller : cluster.nodes.values()) {
      for (FencingCall call : List.copyOf(caller.fences)) {
        if (call.node().equals(name)) {
          caller.fences.remove(call);
          caller.tell(new Input.Fenced(call, FencingResult.failed("no answer")));
        }
      }
    }
  }

  /** Returns the nodes that have halted, have lost their lease, or that a device is to fence. */
  Set<String> punished() {
    Set<String> names = new TreeSet<>();
    for (Node node : cluster.nodes.values()) {
      node.fences.forEach(call -> names.add(call.node()));
      if (node.halted != null
          || node.events.stream().anyMatch(event -> event.describe().contains("taken away"))
          || cluster.lease(node.name).state() == LeaseDocument.State.ENDING) {
        names.add(node.name);
      }
    }
    return names;
  }

  void pass(int seconds) {
    for (int step = 0; step < seconds * 10; step++) {
      cluster.pass(Duration.ofMillis(100));
      for (Node node : cluster.nodes.values()) {
        node.held.removeIf(call -> !node.dead && answer(node, call));
      }
    }
    cluster.settle();
  }

  private boolean answer(Node node, Effect.RunOperation call) {
    String place = call.resource() + "@" + node.name;
    told.put(call.operation() + " " + place, call.external());
    Trouble trouble = troubles.get(place);
    if (trouble == Trouble.SLOW_START) {
      trouble = call.operation() == Operation.START ? Trouble.SLOW : null;
    }
    String plain = call.callback() == null ? call.operation() + " " + place : "";
    if (trouble == Trouble.SLOW || slow.contains(plain)) {
      return false;
    }
    answered.put(node.name, call);
    if (failOnce.remove(plain)) {
      trouble = Trouble.BROKEN;
    }
    boolean stops =
        call.operation() == Operation.STOP || new Callback.Probe(true).equals(call.callback());
    if (stops || call.operation() == Operation.START) {
      calls.add((stops ? "stop " : "start ") + place);
    }
    String failure = null;
    Found found = Found.UNKNOWN;
    if (trouble == Trouble.MISSING) {
      found = Found.MISSING;
    } else if (trouble != null && !(trouble == Trouble.STALE && stops)) {
      failure = trouble == Trouble.DENIED ? "permission denied" : "error";
    } else {
      if (stops) {
        running.remove(place);
        outdated.remove(place);
        troubles.remove(place);
      } else if (call.operation() == Operation.START) {
        running.add(place);
      }
      if (call.operation() == Operation.PROMOTE) {
        promoted.add(place);
      } else if (stops || call.operation() == Operation.DEMOTE) {
        promoted.remove(place);
      }
      Found role = promoted.contains(place) ? Found.PROMOTED : Found.STARTED;
      Found active = outdated.contains(place) ? Found.OUTDATED : role;
      found = running.contains(place) ? active : Found.STOPPED;
    }
    Recovery recovery = trouble == Trouble.DENIED ? Recovery.ELSEWHERE : Recovery.HERE;
    node.tell(
        new Input.OperationReturned(call.id(), failure, null, new AgentResult(found, recovery)));
    return true;
  }
}
