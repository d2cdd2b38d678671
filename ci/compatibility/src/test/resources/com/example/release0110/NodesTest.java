package com.example.release0110;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes on ZooKeeper, with their clients and the web page. */
@Tag("slow")
class NodesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void aClientAndThePageFollowAHandover() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      AtomicReference<String> heard = new AtomicReference<>();
      try (ZooKeeperCluster early = ZooKeeperCluster.builder(servers).cluster("shop").start();
          HaNode node1 = node(servers, "node1").join();
          HaNode node2 = node(servers, "node2").join();
          ZooKeeperCluster client = ZooKeeperCluster.builder(servers).cluster("shop").connect();
          PageServer page =
              PageServer.start(ClusterPage.builder(servers).cluster("shop").build(), 0)) {
        early.addListener(
            "ledger", now -> heard.set(now.active().map(ActiveInstance::node).orElse(null)));
        assertThat(node1.awaitActive("ledger", MINUTE)).isTrue();
        long token = node1.activation("ledger").orElseThrow().fencingToken();
        await().atMost(MINUTE).untilAsserted(() -> assertThat(heard).hasValue("node1"));

        node1.close();

        assertThat(node1.whenClosed()).succeedsWithin(MINUTE);
        assertThat(node2.awaitActive("ledger", MINUTE)).isTrue();
        await().atMost(MINUTE).untilAsserted(() -> assertThat(heard).hasValue("node2"));
        ActiveInstance ledger = early.locate("ledger").active().orElseThrow();
        assertThat(ledger.fencingToken()).isGreaterThan(token);
        assertThat(ledger.published()).isEqualTo(Ledger.ADDRESS);
        assertThat(client.explain("ledger").assignedTo()).isEqualTo("node2");
        assertThat(get(page.port(), "/explain?resource=ledger")).contains("node2");

        assertThat(client.admin().disable("ledger").applyAndWaitAsync(MINUTE))
            .succeedsWithin(MINUTE);
        assertThat(node2.isActive("ledger")).isFalse();
      }
    }
  }

  private static NodeBuilder<?> node(String servers, String name) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .noCredentials(true)
        .node(name)
        .companion(Companion.OFF)
        .shutdownHook(false)
        .resource(new Ledger());
  }

  @HaResource(value = "counter", checkpoints = true)
  static class Counter {
    private volatile int starts;

    @Start
    public void start(Activation activation) {
      starts = Integer.parseInt(activation.checkpoints().get("starts").orElse("0")) + 1;
      activation.checkpoints().save("starts", Integer.toString(starts));
    }

    @Stop
    public void stop() {}
  }

  @Test
  void aStandaloneNodeKeepsItsCheckpoints() throws InterruptedException {
    for (int start = 1; start <= 2; start++) {
      Counter counter = new Counter();
      try (HaNode node = ZooKeeperNode.standalone(folder).resource(counter).join()) {
        assertThat(node.awaitActive("counter", MINUTE)).isTrue();
        assertThat(counter.starts).isEqualTo(start);
      }
    }
  }

  static String get(int port, String path) throws IOException {
    try (InputStream answer = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    }
  }
}
