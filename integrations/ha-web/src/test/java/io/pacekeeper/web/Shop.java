package io.pacekeeper.web;

import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A cluster of three nodes with passwords, and its page. Ann is an operator, Bob an observer. */
final class Shop implements AutoCloseable {
  static final ChangeNote NOTE = new ChangeNote("root", "a test", Instant.EPOCH);

  final EmbeddedZooKeeper zooKeeper;

  /** The way of the nodes to ZooKeeper. */
  final TcpProxy network;

  final Map<String, HaNode> nodes = new TreeMap<>();
  final ZooKeeperClusterClient admin;

  /** Why services fail, by "service@node". */
  final Map<String, String> faults = new ConcurrentHashMap<>();

  private final List<PageServer> servers = new ArrayList<>();

  Shop(Path folder) {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    network = new TcpProxy(zooKeeper.connectString());
    List.of("node1", "node2", "node3").forEach(this::join);
    admin =
        ZooKeeperClusterClient.builder(zooKeeper.connectString())
            .cluster("shop")
            .credentials("shop", password("shop").toCharArray())
            .connect();
    grant(AccessDocument.Role.OPERATOR, "ann");
    grant(AccessDocument.Role.OBSERVER, "bob");
    await()
        .until(() ->
            node("node3").isActive("mailer")
                && node("node2").isActive("billing")
                && admin.status().health() == ClusterStatus.Health.HEALTHY);
  }

  static String password(String user) {
    return "the password of " + user;
  }

  static ZooKeeperNode.Builder builder(EmbeddedZooKeeper server, String cluster, String node) {
    return builder(server.connectString(), cluster, node);
  }

  private static ZooKeeperNode.Builder builder(String servers, String cluster, String node) {
    return ZooKeeperNode.builder(servers)
        .cluster(cluster)
        .node(node)
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .shutdownHook(false);
  }

  void grant(AccessDocument.Role role, String user) {
    admin.access().grant(role, user, password(user).toCharArray(), NOTE);
  }

  HaNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  ClusterPage.Builder page() {
    return ClusterPage.builder(zooKeeper.connectString()).cluster("shop");
  }

  PageServer serve(ClusterPage.Builder page, int port) {
    PageServer server = PageServer.start(page.build(), port);
    servers.add(server);
    return server;
  }

  void join(String node) {
    nodes.put(
        node,
        builder(network.connectString(), "shop", node)
            .credentials("shop", password("shop").toCharArray())
            .resource(service("ledger", node).prefers("node1", 500).prefers("node2", 200).build())
            .resource(service("mailer", node).prefers("node3", 500).avoids("node1").build())
            .resource(service("invoices", node).group("payments", 1).prefers("node2", 500).build())
            .resource(service("billing", node).group("payments", 2).build())
            .resource(service("cache", node).cloned(clone -> {}).build())
            .join());
  }

  private Resource.Builder service(String id, String node) {
    return Resource.of(id, () -> new Service(id + "@" + node))
        .migrationThreshold(1)
        .monitor(Duration.ofMillis(200), Duration.ofSeconds(20));
  }

  private final class Service implements ResourceAgent {
    private final String name;

    Service(String name) {
      this.name = name;
    }

    @Override
    public void start(Activation activation) throws IOException {
      monitor();
    }

    @Override
    public boolean monitor() throws IOException {
      String fault = faults.get(name);
      if (fault != null) {
        throw new IOException(fault);
      }
      return true;
    }

    @Override
    public void stop() {}
  }

  @Override
  public void close() {
    zooKeeper.start();
    network.heal();
    servers.forEach(PageServer::close);
    admin.close();
    nodes.values().forEach(HaNode::close);
    network.close();
    zooKeeper.close();
  }
}
