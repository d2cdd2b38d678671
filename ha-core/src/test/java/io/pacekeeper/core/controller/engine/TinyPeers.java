package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A {@link TinyCluster} whose nodes have peer ports and a lease of three seconds. */
final class TinyPeers {
  static final Duration LIMIT = Duration.ofMinutes(2);

  final TinyCluster cluster = new TinyCluster();
  final List<PeerMessage> sent = new ArrayList<>();

  /** Whether a message from one node arrives at another. */
  BiPredicate<String, String> passes = (from, to) -> true;

  private final Map<String, TinyCluster.Node> byIncarnation = new HashMap<>();
  private final ResourceDefinition[] resources;
  private final boolean withPorts;

  /** Starts the nodes n1, n2 and so on, each with one resource. The DC is n1. */
  TinyPeers(int size) {
    this(size, IntStream.range(0, size).mapToObj(i -> monitored("r" + i)).toList());
  }

  TinyPeers(int size, List<Resource.Builder> declared) {
    this(size, declared, true);
  }

  TinyPeers(int size, List<Resource.Builder> declared, boolean withPorts) {
    this.withPorts = withPorts;
    resources =
        declared.stream().map(one -> one.build().definition()).toArray(ResourceDefinition[]::new);
    cluster.machines = name -> new Machine(name, "first boot of " + name, "net");
    IntStream.rangeClosed(1, size).forEach(i -> join("n" + i));
    pass(4);
  }

  static Resource.Builder monitored(String id) {
    return Resource.of(
            id,
            () -> {
              throw new AssertionError("the tiny cluster runs no code");
            })
        .monitor(Duration.ofSeconds(1), Duration.ofSeconds(1));
  }

  TinyCluster.Node join(String name) {
    return join(name, JoinOptions.DEFAULTS, withPorts);
  }

  TinyCluster.Node join(String name, JoinOptions joining, boolean withPort) {
    TinyCluster.Node node =
        cluster.add(name, LeaseOptions.ofLength(Duration.ofSeconds(3)), joining, resources);
    node.port = effect -> carryOut(node, effect);
    if (withPort) {
      node.tell(new Input.PeerPortOpened(new PeerEndpoint(name + ":7400", "key", LIMIT)));
    }
    node.connect();
    cluster.settle();
    return node;
  }

  private void carryOut(TinyCluster.Node from, Effect.OfPeers effect) {
    if (effect instanceof Effect.UsePeers use) {
      byIncarnation.put(use.self(), from);
    } else if (effect instanceof Effect.ToPeer send) {
      sent.add(send.message());
      TinyCluster.Node to = byIncarnation.get(send.message().to());
      if (to != null && passes.test(from.name, to.name)) {
        to.tell(new Input.FromPeer(send.message()));
      }
    }
  }

  TinyCluster.Node node(String name) {
    return cluster.node(name);
  }

  void pass(double seconds) {
    cluster.pass(Duration.ofMillis(Math.round(seconds * 1000)));
  }

  void storeGoesAway() {
    cluster.nodes.values().forEach(TinyCluster.Node::disconnect);
  }

  /** Kills these nodes, and ends their sessions. */
  void lose(String... names) {
    for (String name : names) {
      node(name).kill();
      node(name).expireSession();
    }
  }

  /** These nodes lose the store and their sessions, but not their peers. */
  void cutOff(String... names) {
    for (String name : names) {
      node(name).disconnect();
      node(name).expireSession();
    }
  }

  /** These nodes begin to leave, and their stops do not end. */
  void leaveSlowly(String... names) {
    for (String name : names) {
      node(name).holdsOperations = true;
      node(name).tell(new Input.LeaveRequested("a deployment"));
    }
    pass(2);
  }

  /** Nodes that join from now on find their machines rebooted. */
  void reboot() {
    cluster.machines = name -> new Machine(name, "second boot of " + name, "net");
  }

  void configure(UnaryOperator<ConfigDocument> change) {
    cluster.write(DocumentKey.CONFIG, change.apply(config()));
    pass(1);
  }

  ConfigDocument config() {
    return cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
  }

  /** Returns the token of each active resource, which changes with every start. */
  Map<String, Long> running() {
    Map<String, Long> all = new TreeMap<>();
    cluster.nodes.values().forEach(node -> all.putAll(node.active));
    return all;
  }

  Set<String> witnesses(String node) {
    return cluster.lease(node).witnesses().listed().keySet();
  }

  List<String> log(String node) {
    return node(node).events.stream().map(ClusterEvent::describe).toList();
  }

  ClusterStatus status() {
    return view().status();
  }

  ClusterView view() {
    return ClusterView.of(cluster.store.values(), cluster.now().wall());
  }
}
