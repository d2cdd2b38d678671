package io.pacekeeper.lab.processes;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A client starts before the store answers and the cluster exists, on both stores. */
@Tag("slow")
class EarlyClientTest {
  private static final ConditionFactory SOON = await().atMost(ofMinutes(1));
  private static final ServiceLocation UNKNOWN = new ServiceLocation(List.of(), true);

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  @TempDir Path folder;
  private TcpProxy link;
  private NodeBuilder<?> node;

  /** What the two classes of clients have in common. */
  private record Client(
      Supplier<ServiceLocation> ledger,
      Consumer<Consumer<ServiceLocation>> listeners,
      Supplier<ClusterStatus> status,
      ClusterAdmin admin,
      Runnable closer) {}

  @BeforeEach
  void followTheLog() {
    Logger logger = (Logger) LoggerFactory.getLogger("io.pacekeeper.store");
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
          }
        };
    appender.start();
    logger.addAppender(appender);
    open.push(() -> logger.detachAppender(appender));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private <T extends AutoCloseable> T keep(T opened) {
    open.push(opened);
    return opened;
  }

  /** Starts an empty store, and a client whose link to that store is in trouble. */
  private Client start(String kind, String cluster, Consumer<TcpProxy> trouble) throws Exception {
    if (kind.equals("ZooKeeper")) {
      EmbeddedZooKeeper server = keep(new EmbeddedZooKeeper(folder));
      server.start();
      link = keep(new TcpProxy(server.connectString()));
      trouble.accept(link);
      node = ZooKeeperNode.builder(server.connectString()).cluster(cluster);
      ZooKeeperCluster one =
          keep(ZooKeeperCluster.builder(link.connectString()).cluster(cluster).start());
      return new Client(
          () -> one.locate("ledger"),
          listener -> one.addListener("ledger", listener),
          one::status,
          one.admin(),
          one::close);
    }
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    PostgresServer server = keep(new PostgresServer());
    link = keep(new TcpProxy(server.address()));
    trouble.accept(link);
    node = PostgresNode.builder(server.url()).cluster(cluster);
    PostgresCluster one =
        keep(
            PostgresCluster.start(
                server.url().replace(server.address(), link.connectString()), cluster));
    return new Client(
        () -> one.locate("ledger"),
        listener -> one.addListener("ledger", listener),
        one::status,
        one.admin(),
        one::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void itsAnswersAreStaleUntilTheClusterIsThere(String kind) throws Exception {
    Client client = start(kind, "early", TcpProxy::refuse);
    List<ServiceLocation> told = new CopyOnWriteArrayList<>();
    client.listeners().accept(told::add);
    assertThat(assertTimeout(ofSeconds(3), client.ledger()::get)).isEqualTo(UNKNOWN);
    SOON.until(() -> link.isBroken() && !told.isEmpty());

    link.heal();
    SOON.until(() -> log.stream().anyMatch(line -> line.contains("unknown cluster early")));
    assertThatThrownBy(client.status()::get)
        .isInstanceOf(HaException.class)
        .hasMessageContaining("unknown cluster early");
    assertThat(told).containsExactly(UNKNOWN);

    keep(
        node.node("node1")
            .companion(Companion.OFF)
            .startupDelay(ofSeconds(0))
            .resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
            .join());
    SOON.until(client.ledger()::get, found -> found.active().isPresent() && !found.stale());
    SOON.until(() -> told.contains(client.ledger().get()));
    assertThat(client.status().get().nodes()).hasSize(1);
    assertThat(client.admin().disable("ledger").apply().changed()).isTrue();
    assertThat(log).filteredOn(line -> line.contains("unknown cluster early")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void itClosesAtOnceWhileTheStoreIsSilent(String kind) throws Exception {
    Client client = start(kind, "silent", TcpProxy::freeze);
    SOON.until(() -> link.connections() > 0);

    assertTimeout(ofSeconds(3), client.closer()::run);

    assertThatThrownBy(client.ledger()::get).hasMessageContaining("is closed");
    assertThatThrownBy(client.status()::get).hasMessageContaining("is closed");
    link.heal();
    SOON.until(() ->
        Thread.getAllStackTraces().keySet().stream()
            .noneMatch(thread -> thread.getName().startsWith("ha-silent-locate")));
  }

  @Test
  void aListenerThatBlocksTheOthersIsLogged() throws Exception {
    Client client = start("ZooKeeper", "blocked", any -> {});
    Semaphore hanging = new Semaphore(0);
    open.push(hanging::release);

    client.listeners().accept(location -> hanging.acquireUninterruptibly());

    SOON.until(() ->
        log.stream()
            .anyMatch(line -> line.contains("blocked a listener of ledger has not returned")));
  }

  @Test
  void closingRightAfterTheStartLogsNoFailureOfAListener() throws Exception {
    start("ZooKeeper", "brief", TcpProxy::refuse);

    for (int i = 0; i < 50; i++) {
      try (var client = ZooKeeperCluster.builder(link.connectString()).cluster("brief").start()) {
        client.addListener("ledger", location -> {});
      }
    }

    assertThat(log).noneMatch(line -> line.contains("listener"));
  }

  @Test
  void aMistakeThatNoWaitingCuresIsRefusedAtOnce() {
    assertThatThrownBy(() -> ZooKeeperCluster.builder("localhost:2181").start())
        .hasMessageContaining("call cluster(name) first");
    assertThatThrownBy(() -> PostgresCluster.start("localhost/shop", "shop"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
