package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.Role;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application asks of its nodes, and how it gives a service up. */
class LeadershipTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @TempDir Path directory;
  private EmbeddedZooKeeper server;
  private final List<HaNode> nodes = new ArrayList<>();
  private final List<String> turns = new CopyOnWriteArrayList<>();

  @BeforeEach
  void startServer() {
    server = new EmbeddedZooKeeper(directory);
    server.start();
  }

  @AfterEach
  void stopServer() {
    nodes.forEach(HaNode::close);
    server.close();
  }

  private ZooKeeperNode.Builder node(String name) {
    return node(name, ZooKeeperNode.builder(server.connectString()));
  }

  private static ZooKeeperNode.Builder node(String name, ZooKeeperNode.Builder builder) {
    return builder
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF)
        .startupDelay(Duration.ZERO)
        .shutdownHook(false);
  }

  private HaNode join(ZooKeeperNode.Builder builder) {
    HaNode node = builder.join();
    nodes.add(node);
    return node;
  }

  private HaNode joinWithLedger(String name) {
    return join(node(name).resource(ledger(name)));
  }

  private static Resource ledger(String node) {
    return Resource.whileOpen(
            "ledger",
            activation -> {
              activation.publish("address", node + ":8080");
              return () -> {};
            })
        .build();
  }

  private static String address(HaNode node) {
    return node.locate("ledger").map(found -> found.published().get("address")).orElse("nowhere");
  }

  @Test
  void aServiceIsGivenUpAndFoundOnTheOtherNode() throws Exception {
    HaNode first = joinWithLedger("node1");
    assertThat(first.awaitActive("ledger", TIMEOUT)).isTrue();
    HaNode second = joinWithLedger("node2");
    List<String> heard = new CopyOnWriteArrayList<>();
    first.addListener("ledger", new Recorder(heard));
    await().atMost(TIMEOUT).until(() -> address(second).equals("node1:8080"));
    assertThat(second.isActive("ledger")).isFalse();
    assertThat(second.awaitActive("ledger", Duration.ofMillis(10))).isFalse();

    first.release("ledger");

    assertThat(second.awaitActive("ledger", TIMEOUT)).isTrue();
    assertThat(first.isActive("ledger")).isFalse();
    assertThat(second.role("ledger")).contains(Role.STARTED);
    long token = second.activation("ledger").map(Activation::fencingToken).orElseThrow();
    await().atMost(TIMEOUT).until(() -> address(first).equals("node2:8080"));
    assertThat(first.locateAll("ledger"))
        .containsExactly(
            new ActiveInstance(
                "ledger", 0, "node2", Role.STARTED, token, Map.of("address", "node2:8080")));
    await().atMost(TIMEOUT).until(() -> heard.equals(List.of("started", "stopped")));

    second.close();

    assertThat(first.awaitActive("ledger", TIMEOUT)).isTrue();
    await().atMost(TIMEOUT).until(() -> address(first).equals("node1:8080"));
  }

  @Test
  void theFirstCallFindsALeaderThatHasPublishedNothingOnEveryNode() throws Exception {
    HaNode first =
        join(node("node1").resource(Resource.whileOpen("leader", activation -> () -> {}).build()));
    assertThat(first.awaitActive("leader", TIMEOUT)).isTrue();
    // The fourth node is no candidate, so it has read no other report yet.
    List.of("node2", "node3", "node4").forEach(name -> join(node(name)));

    for (HaNode node : nodes) {
      assertThat(node.locate("leader").map(ActiveInstance::node)).contains("node1");
    }

    first.remove("leader");
    await().atMost(TIMEOUT).until(() -> nodes.get(3).locate("leader").isEmpty());
  }

  @Test
  void nodesWorkInTurnAndNothingFails() {
    for (String name : List.of("node1", "node2", "node3")) {
      join(node(name).restartDelay(Duration.ZERO).resource(report(name)));
    }

    turns.clear(); // Until now some nodes were not there yet.
    await().atMost(TIMEOUT).until(() -> turns.size() >= 7);

    List<String> soFar = List.copyOf(turns);
    assertThat(soFar.subList(3, 6)).doesNotHaveDuplicates();
    assertThat(soFar.get(6)).isEqualTo(soFar.get(3));
    assertThat(nodes.get(0).status().failures()).isEmpty();
  }

  private Resource report(String node) {
    return Resource.whileRunning(
            "report",
            activation -> {
              turns.add(node);
              activation.release();
            })
        .build();
  }

  @Test
  void aNodeUsesTheServersOfAnExistingClientAndLeavesItAlone() throws Exception {
    try (CuratorFramework client =
        CuratorFrameworkFactory.builder()
            .connectString(server.connectString())
            .namespace("team")
            .retryPolicy(new RetryOneTime(1))
            .ensembleTracker(false)
            .build()) {
      client.start();

      HaNode node = join(node("node1", ZooKeeperNode.builder(client)).resource(ledger("node1")));

      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();
      assertThat(client.checkExists().forPath("/pacekeeper/shop")).isNotNull();
      node.close();
      assertThat(client.getState()).isEqualTo(CuratorFrameworkState.STARTED);
    }
  }

  @Test
  void aResourceThatTheNodeDoesNotHaveIsNamed() {
    HaNode node = joinWithLedger("node1");

    assertThat(node.isActive("leger")).isFalse();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.awaitActive("leger", TIMEOUT))
        .withMessage("node1 has no resource leger: it has ledger");
    assertThatIllegalArgumentException().isThrownBy(() -> node.release("leger"));
  }

  private record Recorder(List<String> heard) implements ResourceListener {
    @Override
    public void started(Activation activation) {
      heard.add("started");
    }

    @Override
    public void stopped(Activation activation) {
      heard.add("stopped");
    }
  }
}
