package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code pk} and the web page work with a store that is not ZooKeeper, and that they do not know.
 */
@Timeout(60)
@Tag("slow")
class SecondStoreTest {
  private static final String ADDRESS = "memory://second";
  private static final StoreSettings SETTINGS =
      new StoreSettings(ADDRESS, null, null, null, null, Map.of());
  private static final List<HaNode> NODES = new ArrayList<>();

  @BeforeAll
  static void startTwoNodes(@TempDir Path folder) {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(Duration.ofSeconds(30)));
    for (String name : List.of("node1", "node2")) {
      NODES.add(
          new NodeConnection(SETTINGS, Duration.ofSeconds(30), folder)
              .newBuilder()
              .node(name)
              .startupDelay(Duration.ZERO)
              .resource(
                  Resource.whileRunning("ledger", activation -> new CountDownLatch(1).await())
                      .build())
              .start());
    }
    for (HaNode node : NODES) {
      await().atMost(ShopCluster.TIMEOUT).until(() -> node.locate("ledger").isPresent());
    }
  }

  @AfterAll
  static void closeThem() {
    NODES.forEach(HaNode::close);
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @Test
  void pkMovesAResource() {
    for (HaNode node : NODES) {
      PkCall move = pk("resource", "move", "ledger", node.name(), "--sticky", "--wait");

      assertThat(move.status()).as(move.err()).isZero();
      assertThat(node.isActive("ledger")).isTrue();
    }
  }

  @Test
  void everyStatusNamesTheStore() throws InterruptedException {
    assertThat(pk("status").out()).contains("Stack: memory");
    assertThat(NODES.get(0).status().stack()).isEqualTo("memory");
    await()
        .until(
            () -> NODES.get(0).recentStatus().map(ClusterStatus::stack),
            Optional.of("memory")::equals);
    try (ClusterClient client = SETTINGS.connect();
        ClusterFollower follower = client.follower()) {
      assertThat(follower.next().status().stack()).isEqualTo("memory");
    }
  }

  @Test
  void thePageExplainsAResource() throws Exception {
    try (PageServer page = PageServer.start(ClusterPage.builder(ADDRESS).build(), 0)) {
      URI uri = URI.create("http://localhost:" + page.port() + "/explain?resource=ledger");

      HttpResponse<String> answer =
          HttpClient.newHttpClient()
              .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());

      assertThat(answer.statusCode()).isEqualTo(200);
      assertThat(answer.body()).contains("\"assignedTo\":\"node");
    }
  }

  @Test
  void theCommandsForZooKeepersAccessListsAreRefused() {
    assertThat(pk("access", "list").err())
        .isEqualTo(
            "pk: this command works only with ZooKeeper and PostgreSQL: use the tools of your store\n");
  }

  @Test
  void aStoreWithoutItsModuleIsRefused() {
    assertThat(PkCall.pk(Map.of(), "status", "--store", "etcd://localhost:1").err())
        .isEqualTo(
            "pk: there is no store of the kind 'etcd': for ZooKeeper, write the servers as"
                + " host:port,host:port; for PostgreSQL, jdbc:postgresql://host:port/database\n");
  }

  private static PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), arguments);
  }
}
