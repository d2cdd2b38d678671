package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.connection.DedicatedSession;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.ClientThread;
import io.pacekeeper.zookeeper.store.ZooKeeperLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes and companions go on when their ZooKeeper client breaks. */
@Tag("thorough")
class DeadClientTest {
  /** Shorter than the lease and the session, whose ends would have similar results. */
  private static final Duration SOON = Duration.ofSeconds(12);

  private final List<String> told = new CopyOnWriteArrayList<>();
  private EmbeddedZooKeeper server;
  private TcpProxy proxy;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = new EmbeddedZooKeeper(directory);
    server.start();
    proxy = new TcpProxy(server.connectString());
  }

  @AfterEach
  void stop() {
    proxy.close();
    server.close();
  }

  @ParameterizedTest
  @EnumSource
  void aStandbyStillTakesOver(ClientThread thread) {
    try (HaNode active = node(server.connectString(), "n1");
        HaNode standby = node(proxy.connectString(), "n2")) {
      active.join();
      await().atMost(SOON).until(() -> active.isActive("ledger"));
      String client = ClientThread.named(standby::join);

      thread.kill(client, proxy);
      var _ = active.leave();

      await().atMost(SOON).until(() -> standby.isActive("ledger"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anActiveNodeKeepsItsService(ClientThread thread) {
    try (HaNode node = node(proxy.connectString(), "n1")) {
      String client = ClientThread.named(node::join);
      await().atMost(SOON).until(() -> node.isActive("ledger"));

      thread.kill(client, proxy);
      long killed = System.nanoTime();

      await().atMost(SOON).until(() -> wasRenewedAfter(node, killed));
      assertThat(told).containsExactly("start on n1");
    }
  }

  @ParameterizedTest
  @EnumSource
  void theSessionOfACompanionIsReplaced(ClientThread thread) throws Exception {
    try (DedicatedSession session =
        new DedicatedSession(ZooKeeperOptions.of(proxy.connectString(), "shop"))) {
      String client = ClientThread.named(() -> awaitClient(session));
      ZooKeeper first = session.connected();

      thread.kill(client, proxy);

      assertThat(session.connected()).isNull();
      session.resetDelay();
      session.repair();
      await().atMost(SOON).until(() -> session.connected() != null);
      assertThat(session.connected()).isNotSameAs(first);
      assertThat(session.connected().exists("/", false)).isNotNull();
    }
  }

  /** ZooKeeper's client logs what a callback throws, and goes on. */
  @Test
  void anAnswerThatIsLostInACallbackIsMadeUpFor() {
    ZooKeeperOptions options =
        ZooKeeperOptions.of(server.connectString(), "shop")
            .withSessionTimeout(Duration.ofSeconds(10));
    Effect.Refresh refresh = new Effect.Refresh(Set.of(DocumentKey.lease("n1")));
    List<Input> heard = new CopyOnWriteArrayList<>();
    AtomicBoolean readLost = new AtomicBoolean();
    AtomicBoolean refreshLost = new AtomicBoolean();
    try (ZooKeeperLayer layer = new ZooKeeperLayer(options)) {
      layer.start(input -> {
        if ((input instanceof Input.ReadDone && !readLost.getAndSet(true))
            || (input instanceof Input.Removed && !refreshLost.getAndSet(true))) {
          throw new OutOfMemoryError("planted by a test");
        }
        heard.add(input);
      });
      await().until(() -> !heard.isEmpty());

      layer.execute(new Effect.Read(1, new Effect.Interest("n1", true)));
      layer.execute(refresh);

      await().atMost(Duration.ofMinutes(1)).until(() -> heard.size() == 4);
      layer.execute(refresh);
      await().until(() -> heard.size() == 5);
      assertThat(heard)
          .hasExactlyElementsOfTypes(
              Input.Connected.class,
              Input.Disconnected.class,
              Input.ReadFailed.class,
              Input.Connected.class,
              Input.Removed.class);
    }
  }

  private static boolean wasRenewedAfter(HaNode node, long nanos) {
    Duration since = Duration.ofNanos(System.nanoTime() - nanos);
    return node.localStatus().lease().plus(since).compareTo(node.localStatus().leaseLength()) > 0;
  }

  private static void awaitClient(DedicatedSession session) {
    try {
      assertThat(session.await(System.nanoTime() + SOON.toNanos())).isNotNull();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private HaNode node(String servers, String name) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF)
        .shutdownHook(false)
        .startupDelay(Duration.ZERO)
        .resource(
            Resource.whileOpen(
                    "ledger",
                    activation -> {
                      told.add("start on " + name);
                      return () -> told.add("stop on " + name);
                    })
                .build())
        .build();
  }
}
