package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.StoreThreads;
import io.pacekeeper.postgresql.store.PostgresLayer;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.programs.Pgpool;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client finds the primary, and does not stay with one that shuts down. */
class ServersTest extends OnPostgres {
  private static final Duration LEASE = Duration.ofSeconds(4);

  private final List<Activation> activations = new CopyOnWriteArrayList<>();

  /** A handshake takes some time, as between data centres, and one port never answers. */
  public static final class Distance extends SocketFactory {
    static final AtomicInteger SILENT_ATTEMPTS = new AtomicInteger();
    static final int SILENT_PORT = 1;

    @Override
    public Socket createSocket() {
      return new Socket() {
        @Override
        public void connect(SocketAddress address, int timeout) throws IOException {
          if (((InetSocketAddress) address).getPort() == SILENT_PORT && timeout > 1) {
            SILENT_ATTEMPTS.incrementAndGet();
            var _ =
                Uninterruptibles.awaitUninterruptibly(
                    new CountDownLatch(1), Duration.ofMillis(timeout));
            throw new SocketTimeoutException("Connect timed out");
          } else if (timeout < 100) {
            throw new SocketTimeoutException("Connect timed out");
          }
          super.connect(address, timeout);
        }
      };
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int own) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int own) {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeEach
  void forgetActivations() {
    activations.clear();
  }

  private HaNode join(String at) {
    return closing(node(at, "a").lease(LEASE).resource(service("ledger", activations)).join());
  }

  @Test
  void aDeadFirstServerHidesNoPrimaryAndIsTriedOnlyOnce() {
    HaNode node =
        join(
            through("127.0.0.1:" + Distance.SILENT_PORT + "," + server.address())
                + "&socketFactory="
                + Distance.class.getName());
    nth(0, activations);
    node.admin().standby("a").apply();

    assertThat(Distance.SILENT_ATTEMPTS).hasValue(1);
  }

  @Test
  void theAnswerOfAReplicaSaysMoreThanASilentServer() throws Exception {
    TcpProxy down = closing(new TcpProxy(server.address()));
    down.refuse();
    PostgresServer replica = closing(server.newReplica());

    assertThatThrownBy(() -> attached(through(down.connectString() + "," + replica.address())))
        .hasMessage("no server that answers takes writes");
  }

  private void shutDownButServeOpenConnections() throws Exception {
    closing(() -> {
      server.stop();
      server.start();
    });
    closing(transaction(url));
    server.run("pg_ctl", "stop", "--pgdata=data", "--mode=smart", "--no-wait");
  }

  @Test
  void aNodeLeavesAServerThatShutsDownAndWaitsForItsClients() throws Exception {
    HaNode node = join(url);
    Activation ledger = nth(0, activations);

    shutDownButServeOpenConnections();

    soon().until(() -> !ledger.isValid());
    assertThat(node.connectionProblem().orElse("")).contains("shutting down");
  }

  @Test
  void itLeavesThatServerBeforeItWouldBecomeDc() throws Exception {
    TcpProxy network = closing(new TcpProxy(server.address()));
    join(through(network.connectString()));
    Activation first = nth(0, activations);
    // Its next regular probe is far away.
    HaNode stranger =
        closing(
            node(url, "b")
                .lease(Duration.ofMinutes(1))
                .resource(service("ledger", activations))
                .join());
    shutDownButServeOpenConnections();

    network.refuse();

    soon().until(() -> stranger.connectionProblem().orElse("").contains("shutting down"));
    assertThat(activations).containsExactly(first);
  }

  @Test
  void aNodeLeavesItEvenIfTheProviderOfItsLoginBlocks() throws Exception {
    AtomicReference<CompletableFuture<Map<String, String>>> vault =
        new AtomicReference<>(CompletableFuture.completedFuture(Map.of()));
    closing(
        node(url, "a")
            .properties(() -> vault.get().join())
            .lease(LEASE)
            .resource(service("ledger", activations))
            .join());
    Activation ledger = nth(0, activations);
    vault.set(new CompletableFuture<>());
    closing(() -> vault.get().complete(Map.of()));

    shutDownButServeOpenConnections();

    soon().until(() -> !ledger.isValid());
  }

  @Test
  @Tag("thorough")
  void aToolLeavesItToo() throws Exception {
    join(url).close();
    PostgresCluster tool = closing(PostgresCluster.connect(url, "shop"));

    shutDownButServeOpenConnections();

    soon()
        .untilAsserted(
            () -> assertThatThrownBy(tool::status).hasMessageContaining("shutting down"));
  }

  @Test
  void aNodeFollowsItsAddressToAnotherPrimary() throws Exception {
    TcpProxy address = closing(new TcpProxy(server.address()));
    HaNode node = join(through(address.connectString()));
    Activation ledger = nth(0, activations);
    PostgresServer replica = closing(server.newReplica());
    replica.promote();

    address.redirect(replica.address());

    soon().until(() -> !ledger.isValid());
    soon()
        .ignoreExceptions()
        .until(() -> node.status().warnings().toString().contains("went back"));
    node.close();
  }

  @Test
  void aFullServerARefusedLoginAndATimeoutStopNoService() throws Exception {
    TcpProxy network = closing(new TcpProxy(server.address()));
    join(through(network.connectString()));
    Activation ledger = nth(0, activations);
    String backends =
        "select pid from pg_stat_activity where query like '%pacekeeper.%' and usename = '"
            + name
            + "' and application_name = 'pacekeeper'";
    List<String> before = soon().until(() -> server.query(backends), pids -> !pids.isEmpty());

    for (String change : List.of("connection limit 1", "connection limit -1 password 'other'")) {
      server.query("alter role " + name + " " + change);
      int probes = network.connections();
      soon().until(() -> network.connections() > probes);
    }
    int probes = network.connections();
    network.stallIn("client_encoding", 0);
    soon().until(() -> network.connections() > probes + 1);

    assertThat(ledger.isValid()).isTrue();
    soon().until(() -> server.query(backends).equals(before));
  }

  @Test
  void aProbeThatGetsNoThreadIsRepeated() {
    AtomicInteger probes = new AtomicInteger();
    Duration second = Duration.ofSeconds(1);
    Duration poll = Duration.ofMillis(50);
    StoreThreads threads =
        (purpose, work) -> {
          if (purpose.equals("probe")) {
            probes.incrementAndGet();
            throw new OutOfMemoryError("unable to create native thread");
          }
          StoreThreads.DAEMONS.start(purpose, work);
        };
    List<Input.FromLayer> heard = new CopyOnWriteArrayList<>();

    closing(
            new PostgresLayer(
                new SessionOptions(
                    Database.of(url), "shop", "a", true, second, second, poll, threads)))
        .start(heard::add);

    soon().until(() -> probes.get() >= 2);
    assertThat(heard).singleElement().isInstanceOf(Input.Connected.class);
  }

  @Test
  void behindPgpoolEveryRequestGoesToThePrimary() throws Exception {
    assumeTrue(Pgpool.installed(), "Pgpool-II is not installed: apt-get install pgpool2");
    PostgresServer replica = closing(server.newReplica());
    String pooled = closing(new Pgpool(server, replica)).url();
    assertThat(PostgresServer.query(pooled, "show transaction_read_only")).containsExactly("on");
    replica.query("select pg_wal_replay_pause()");

    join(pooled);
    nth(0, activations).checkpoints().save("offset", "1");

    try (PostgresCluster tool = PostgresCluster.connect(pooled, "shop")) {
      assertThat(tool.admin().checkpoints("ledger").get(0).values()).containsEntry("offset", "1");
    }
  }
}
