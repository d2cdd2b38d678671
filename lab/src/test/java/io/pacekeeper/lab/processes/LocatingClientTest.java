package io.pacekeeper.lab.processes;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.PostgresProvider;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that may only read finds a service, on both stores and with the defaults. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
class LocatingClientTest {
  private static final ConditionFactory SOON =
      await().atMost(ofMinutes(2)).pollInterval(ofMillis(5));
  private static final char[] PASSWORD = PostgresServer.PASSWORD.toCharArray();

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  @Parameter String kind;
  @TempDir Path folder;
  private String store;
  private TcpProxy link;
  private ClusterClient admin;
  private Supplier<Client> clients;
  private HaNode first;

  /** What the two classes of clients have in common. */
  private record Client(
      Function<String, ServiceLocation> locator,
      BiConsumer<String, Consumer<ServiceLocation>> listeners,
      BiPredicate<String, Consumer<ServiceLocation>> remover,
      Runnable closer) {
    ServiceLocation ledger() {
      return locator.apply("ledger");
    }
  }

  /** A node in a JVM of its own. */
  static final class Server {
    public static void main(String[] args) throws IOException {
      try (HaNode node = builder(args[0], args[1]).resource(ledger(args[1])).join()) {
        System.in.readAllBytes();
      }
    }
  }

  private static NodeBuilder<?> builder(String store, String name) {
    NodeBuilder<?> builder =
        store.startsWith("jdbc:")
            ? PostgresNode.builder(store)
            : ZooKeeperNode.builder(store).credentials("shop", PASSWORD);
    return builder.cluster("shop").node(name);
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

  @BeforeEach
  void startCluster() throws Exception {
    ChangeNote note = new ChangeNote("test", "test", Instant.now());
    if (kind.equals("ZooKeeper")) {
      startOnZooKeeper(note);
    } else {
      startOnPostgres(note);
    }
  }

  private void startOnZooKeeper(ChangeNote note) throws InterruptedException {
    EmbeddedZooKeeper server = keep(new EmbeddedZooKeeper(folder.resolve("zookeeper")));
    server.start();
    startFirstNode(server.connectString(), server.connectString());
    ZooKeeperClusterClient owner =
        keep(
            ZooKeeperClusterClient.builder(store)
                .cluster("shop")
                .credentials("shop", PASSWORD)
                .connect());
    owner.access().grant(AccessDocument.Role.OBSERVER, "reader", PASSWORD, note);
    admin = owner;
    clients =
        () -> {
          ZooKeeperCluster one =
              keep(
                  ZooKeeperCluster.builder(link.connectString())
                      .cluster("shop")
                      .credentials("reader", PASSWORD)
                      .connect());
          return new Client(one::locate, one::addListener, one::removeListener, one::close);
        };
  }

  private void startOnPostgres(ChangeNote note) throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    PostgresServer server = keep(new PostgresServer());
    startFirstNode(server.url(), server.address());
    admin =
        keep(
            new PostgresProvider()
                .connect(new StoreSettings(store, null, "shop", null, null, Map.of()), false));
    String reader = server.newLogin();
    ((PostgresClient) admin).roles().grant(AccessDocument.Role.OBSERVER, reader, note);
    String url = server.url("postgres", reader).replace(server.address(), link.connectString());
    clients =
        () -> {
          PostgresCluster one = keep(PostgresCluster.connect(url, "shop"));
          return new Client(one::locate, one::addListener, one::removeListener, one::close);
        };
  }

  private void startFirstNode(String url, String server) throws InterruptedException {
    store = url;
    link = keep(new TcpProxy(server));
    first = join("node1");
    assertThat(first.awaitActive("ledger", ofMinutes(1))).isTrue();
  }

  private HaNode join(String name) {
    return keep(builder(store, name).companion(Companion.OFF).resource(ledger(name)).join());
  }

  private <T extends AutoCloseable> T keep(T opened) {
    open.push(opened);
    return opened;
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private static String address(Optional<ActiveInstance> active) {
    return active.map(one -> one.published().get("address")).orElse("none");
  }

  private static String text(ServiceLocation location) {
    return address(location.active()) + (location.stale() ? ", stale" : "");
  }

  @Test
  void itKeepsItsLastAnswerInAnOutageSaysSoAndGoesOnAfterwards() throws Exception {
    HaNode second = join("node2");
    SOON.until(() -> second.locate("ledger").isPresent());
    Client client = clients.get();
    assertThat(client.ledger()).isEqualTo(new ServiceLocation(second.locateAll("ledger"), false));
    assertThat(text(client.locator().apply("unknown"))).isEqualTo("none");
    List<String> told = new CopyOnWriteArrayList<>();
    client
        .listeners()
        .accept(
            "ledger",
            location -> {
              throw new IllegalStateException("a listener that fails stops no other");
            });
    client.listeners().accept("ledger", location -> told.add(text(location)));
    SOON.until(() -> told.size() == 1);

    link.refuse();
    SOON.until(() -> told.size() == 2);
    first.close();
    assertThat(second.awaitActive("ledger", ofMinutes(1))).isTrue();
    assertThat(address(second.locate("ledger")))
        .as("at once on the active node")
        .isEqualTo("node2:8080");
    assertThat(text(client.ledger())).isEqualTo("node1:8080, stale");

    link.heal();
    SOON.until(() -> told.contains("node2:8080"));
    assertThat(told).startsWith("node1:8080", "node1:8080, stale").doesNotHaveDuplicates();

    Semaphore hanging = new Semaphore(0);
    client.listeners().accept("ledger", location -> hanging.acquireUninterruptibly());
    SOON.until(hanging::hasQueuedThreads);
    second.close();
    SOON.until(() -> text(client.ledger()), "none"::equals);
    hanging.release(100);

    client.closer().run();
    assertThatThrownBy(client::ledger).hasMessageContaining("is closed");
  }

  @Test
  void aRemovedListenerIsToldNothingMore() {
    Client client = clients.get();
    List<String> removed = new CopyOnWriteArrayList<>();
    List<String> kept = new CopyOnWriteArrayList<>();
    Consumer<ServiceLocation> listener = location -> removed.add(text(location));
    client.listeners().accept("ledger", listener);
    client.listeners().accept("ledger", location -> kept.add(text(location)));
    SOON.until(() -> kept.contains("node1:8080"));

    assertThat(client.remover().test("other", listener)).isFalse();
    assertThat(client.remover().test("ledger", listener)).isTrue();
    first.remove("ledger");

    SOON.until(() -> kept.contains("none"));
    assertThat(removed).containsExactly("node1:8080");
    assertThat(client.remover().test("ledger", listener)).isFalse();
  }

  @Test
  void thereIsNoPrimaryUntilItsPromotionHasReturned() {
    Semaphore promotion = new Semaphore(0);
    first.add(
        Resource.of(
                "db",
                () ->
                    new ResourceAgent() {
                      @Override
                      public void start(Activation activation) {
                        activation.publish("address", "node1:5432");
                      }

                      @Override
                      public void promote(Activation activation) throws InterruptedException {
                        promotion.acquire();
                      }

                      @Override
                      public void stop() {}
                    })
            .promotable(clone -> {})
            .build());
    Function<String, ServiceLocation> locator = clients.get().locator();

    SOON.until(() -> promotion.hasQueuedThreads() && locator.apply("db").active().isPresent());
    assertThat(locator.apply("db").primary()).isEmpty();
    assertThat(locator.apply("ledger").primary()).as("not promotable").isEmpty();

    promotion.release();
    SOON.until(() -> address(locator.apply("db").primary()), "node1:5432"::equals);
  }

  @Test
  @Tag("thorough")
  void anAnswerIsStaleWhileTheStoreOrTheActiveNodeIsSilent() throws Exception {
    first.remove("ledger");
    ChildJvm active = startJvm("node2");
    Client client = clients.get();
    SOON.until(() -> text(client.ledger()), "node2:8080"::equals);

    link.freeze();
    SOON.atMost(ofSeconds(15)).until(() -> text(client.ledger()), "node2:8080, stale"::equals);
    link.heal();
    SOON.until(() -> text(client.ledger()), "node2:8080"::equals);

    ChildJvm.signal(active.process(), "STOP");
    SOON.until(() -> text(client.ledger()), "node2:8080, stale"::equals);
    SOON.until(() -> text(client.ledger()), "none"::equals);
  }

  @Test
  @Tag("thorough")
  void itFollowsTenFailovers() throws Exception {
    Map<String, Long> knownAt = new ConcurrentHashMap<>();
    clients
        .get()
        .listeners()
        .accept("ledger", found -> knownAt.putIfAbsent(text(found), System.nanoTime()));
    first.remove("ledger");
    ChildJvm active = startJvm("server0");
    SOON.until(() -> knownAt.containsKey("server0:8080"));
    List<Long> lags = new ArrayList<>();
    for (int i = 1; i <= 10; i++) {
      String address = "server" + i + ":8080";
      ChildJvm next = startJvm("server" + i);
      active.process().destroyForcibly();
      SOON.pollInterval(ofMillis(1))
          .pollInSameThread()
          .until(() -> address(first.locate("ledger")), address::equals);
      long onNode = System.nanoTime();
      SOON.until(() -> knownAt.containsKey(address));
      lags.add((knownAt.get(address) - onNode) / 1_000_000);
      active = next;
    }
    System.out.println(kind + ": the client knew the address later than a node, in ms: " + lags);
    assertThat(lags.stream().sorted().toList().get(5)).isLessThan(100);
  }

  private ChildJvm startJvm(String name) throws IOException {
    ChildJvm jvm = keep(ChildJvm.start(folder.resolve(name + ".log"), Server.class, store, name));
    SOON.pollInterval(ofMillis(200))
        .until(() ->
            first.status().nodes().stream()
                .anyMatch(node ->
                    node.name().equals(name)
                        && node.membership() == Membership.ONLINE
                        && node.details().unguarded() == null));
    return jvm;
  }

  @Test
  @Tag("thorough")
  void twentyIdleClientsWriteNothing() {
    AtomicLong last = new AtomicLong();
    ConditionFactory atRest = SOON.pollInterval(ofMillis(500)).during(ofSeconds(6));
    atRest.until(this::lastWrite, newest -> last.getAndSet(newest) == newest);

    List<Client> idle = Stream.generate(clients).limit(20).toList();

    assertThat(idle).extracting(client -> text(client.ledger())).containsOnly("node1:8080");
    atRest.until(this::lastWrite, newest -> last.get() == newest);
  }

  private long lastWrite() {
    return admin.documents().stream()
        .filter(one -> one.key().kind() != DocumentKey.Kind.LEASE)
        .mapToLong(Stored::modified)
        .max()
        .orElseThrow();
  }
}
