package io.pacekeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status tells of lost nodes without a DC, long before their sessions end. */
@Tag("slow")
@Timeout(120)
class FirstLineTest {
  private static final Duration LEASE = Duration.ofSeconds(8);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path folder;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final AtomicBoolean runsOnFirst = new AtomicBoolean();
  private String store;
  private String behindProxy;
  private TcpProxy proxy;
  private Callable<?> restartStore;

  private void startStore(String kind) throws Exception {
    String server;
    if (kind.equals("PostgreSQL")) {
      assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
      PostgresServer postgres = new PostgresServer();
      opened.push(postgres);
      store = postgres.url();
      server = postgres.address();
      restartStore =
          () -> {
            postgres.crash();
            postgres.start();
            return null;
          };
    } else {
      EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("store"), Ports.reserve());
      zooKeeper.start();
      opened.push(zooKeeper);
      store = zooKeeper.connectString();
      server = store;
      restartStore =
          () -> {
            zooKeeper.stop();
            zooKeeper.start();
            return null;
          };
    }
    proxy = new TcpProxy(server);
    opened.push(proxy);
    behindProxy = store.replace(server, proxy.connectString());
    join("node1", behindProxy);
    await().atMost(TIMEOUT).untilTrue(runsOnFirst);
  }

  @AfterEach
  void closeAll() throws Exception {
    if (proxy != null) {
      proxy.heal();
    }
    for (AutoCloseable one : opened) {
      one.close();
    }
  }

  private static StoreSettings settings(String address) {
    return new StoreSettings(address, null, "shop", null, null, Map.of());
  }

  private HaNode join(String name, String address) {
    HaNode node =
        new NodeConnection(settings(address), Duration.ofSeconds(40), folder.resolve(name))
            .newBuilder()
            .node(name)
            .lease(LEASE)
            .companion(Companion.OFF)
            .shutdownHook(false)
            .warmup(false)
            .startupDelay(Duration.ZERO)
            .resource(
                Resource.whileOpen(
                        "ledger",
                        own -> {
                          runsOnFirst.set(name.equals("node1"));
                          return () -> runsOnFirst.set(false);
                        })
                    .build())
            .join();
    opened.push(node);
    return node;
  }

  @Test
  void withoutAStorePkSaysThatServicesStopAndWarnsOfASecondAddress() throws Exception {
    try (TcpProxy closed = new TcpProxy("127.0.0.1:1")) {
      closed.refuse();
      PkCall call =
          PkCall.pk(
              Map.of(
                  "PACEKEEPER_ZOOKEEPER",
                  closed.connectString(),
                  "PACEKEEPER_STORE",
                  "jdbc:postgresql://new/shop"),
              "status",
              "--timeout",
              "300ms");

      assertThat(call.err()).contains("name different stores", "stop their services");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void aFollowerThatIsCutOffBlamesNoNode(String kind) throws Exception {
    startStore(kind);
    try (TcpProxy own = new TcpProxy(proxy.connectString());
        ClusterClient client =
            settings(behindProxy.replace(proxy.connectString(), own.connectString())).connect();
        ClusterFollower follower = client.follower()) {
      await().atMost(TIMEOUT).until(() -> follower.next().status().diagnosis().isEmpty());

      own.freeze();

      assertThatThrownBy(
              () -> {
                while (follower.next().status().diagnosis().isEmpty()) {
                  assertThat(runsOnFirst).isTrue();
                }
              })
          .hasMessageContaining("does not answer");
      own.heal();
    }
  }

  private PkCall status() {
    return PkCall.pk(Map.of("PACEKEEPER_STORE", store), "status");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void aDcThatIsCutOffIsNotHealthyOnceItsServiceHasStopped(String kind) throws Exception {
    startStore(kind);
    HaNode other = join("node2", store);
    await().atMost(TIMEOUT).until(() -> status().out().startsWith("Cluster name: shop"));

    proxy.freeze();
    await().atMost(TIMEOUT).untilFalse(runsOnFirst);

    assertThat(other.status().health()).isNotEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(other.recentStatus().orElseThrow().health())
        .isNotEqualTo(ClusterStatus.Health.HEALTHY);
    PkCall call = status();
    assertThat(call.status()).isIn(3, 4);
    assertThat(call.out())
        .matches("(?s)node1 has (not re|been offline)[^\\n]* since [^\\n]*\\.\\nCheck .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void ifAllNodesAreCutOffToolsNameTheTimeAlsoAfterARestartOfTheStore(String kind)
      throws Exception {
    startStore(kind);
    Instant cut = Instant.now();
    proxy.freeze();
    await().atMost(TIMEOUT).untilFalse(runsOnFirst);

    restartStore.call();

    await().atMost(TIMEOUT).until(() -> status().status() != 1);
    assertThat(status().out())
        .startsWith("No node has reached the store since ")
        .contains("can reach " + kind, "node1  UNCLEAN")
        .doesNotContain("with quorum");
    assertThat(PkCall.pk(Map.of("PACEKEEPER_STORE", store), "resource", "locate", "ledger").out())
        .startsWith("resource ledger may be active on: node1");
    try (ClusterClient client = settings(store).connect();
        ClusterFollower follower = client.follower()) {
      Diagnosis first = follower.next().status().diagnosis().orElseThrow();
      assertThat(first.cause()).isEqualTo("No node has reached the store");
      assertThat(first.since()).isBetween(cut.minusSeconds(3), cut.plusSeconds(1));
    }
  }
}
