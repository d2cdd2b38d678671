package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.store.json.JacksonCheck;
import io.pacekeeper.zookeeper.connection.ConnectionTrial;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.json.PackageVersion;

/** What {@code join} says when a node has no connection, or no right: where, and the true cause. */
@Tag("slow")
class JoinFailureTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void aServerThatIsNotThereIsNamedWithTheCause() throws Exception {
    String nowhere = "127.0.0.1:" + Ports.reserve();
    assertThatThrownBy(() -> node(nowhere).join())
        .isInstanceOf(JoinException.class)
        .hasMessage(
            "node1 could not join: it has no connection to ZooKeeper at "
                + nowhere
                + ": connection refused");
  }

  @Test
  @Tag("thorough")
  void aHostWithTooManyConnectionsIsToldSoUntilOneIsFree(@TempDir Path directory) throws Exception {
    ServerCnxnFactory server =
        ServerCnxnFactory.createFactory(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
    server.startup(new ZooKeeperServer(directory.toFile(), directory.toFile(), 500));
    String address = "127.0.0.1:" + server.getLocalPort();
    String cause =
        "the server closes the connection at once: this host has probably used up the server's maxClientCnxns";
    try (HaNode node = node(address).build()) {
      try (RawClient other = new RawClient(address)) {
        other.zooKeeper().exists("/", false);

        assertThatThrownBy(node::join).hasMessageContaining(cause);
        await()
            .untilAsserted(() -> assertThat(node.connectionProblem().orElse("")).contains(cause));
        // The server's reset may arrive at any step of a trial.
        for (int i = 0; i < 20; i++) {
          assertThat(ConnectionTrial.explain(ZooKeeperOptions.of(address, "shop"))).contains(cause);
        }
      }

      await().atMost(Duration.ofSeconds(30)).until(() -> node.localStatus().connected());
      assertThat(node.connectionProblem()).isEmpty();
    } finally {
      server.shutdown();
    }
  }

  @Test
  void aReadOnlyServerIsNamedUntilTheOthersAreBack(@TempDir Path directory) throws Exception {
    List<String> flags =
        List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Dreadonlymode.enabled=true");
    try (Ensemble ensemble =
        new Ensemble(
            directory,
            2,
            List.of("tickTime=1000", "initLimit=10", "syncLimit=3"),
            file -> ChildJvm.command(flags, QuorumPeerMain.class.getName(), file))) {
      Ensemble.Server alone = ensemble.servers().get(0);
      Ensemble.Server other = ensemble.servers().get(1);
      other.freeze();
      await().atMost(TIMEOUT).until(() -> alone.mode().equals("read-only"));

      assertThatThrownBy(() -> node(alone.connectString()).join())
          .hasMessageEndingWith(
              "the server is read-only, because it has no quorum: start or reconnect the other servers");

      other.thaw();
      node(alone.connectString()).joinTimeout(TIMEOUT).join().close();
    }
  }

  @Test
  void aServerThatIsBehindTheClientIsNamedUntilTheNewestDataIsBack(@TempDir Path directory) {
    try (EmbeddedZooKeeper newest = new EmbeddedZooKeeper(directory.resolve("newest"));
        EmbeddedZooKeeper empty = new EmbeddedZooKeeper(directory.resolve("empty"))) {
      newest.start();
      empty.start();
      try (TcpProxy address = new TcpProxy(newest.connectString());
          HaNode node = node(address.connectString()).joinTimeout(TIMEOUT).join();
          ZooKeeperClusterClient client =
              ZooKeeperClusterClient.builder(address.connectString())
                  .timeout(Duration.ofSeconds(3))
                  .connect()) {
        address.redirect(empty.connectString());
        address.cut();

        String cause = "the server has older data than this client has seen: start the servers";
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertThat(node.connectionProblem().orElse("")).contains(cause));
        assertThatThrownBy(client::status).hasMessageContaining(cause);

        address.redirect(newest.connectString());
        await().atMost(TIMEOUT).until(() -> node.localStatus().connected());
      }
    }
  }

  @Test
  void eachOfSeveralServersHasItsOwnCause() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      String silentOne = "127.0.0.1:" + silent.getLocalPort();
      assertThatThrownBy(() -> node("no.such.host.invalid:2181," + silentOne).join())
          .isInstanceOf(JoinException.class)
          .hasMessageEndingWith(
              ": no.such.host.invalid:2181: unknown host; " + silentOne + ": no answer");
    }
  }

  @Test
  void aJacksonThatIsTooOldIsNamedWithItsPlace() throws Exception {
    try (URLClassLoader old = new WithoutNewerJackson()) {
      Class<?> check = old.loadClass(JacksonCheck.class.getName());
      assertThatThrownBy(() -> call(check, "require"))
          .hasToString(
              "%s: the class path has no usable Jackson: Pacekeeper needs tools.jackson.core:jackson-core 3.0 or newer, but found %s in %s"
                  .formatted(
                      HaException.class.getName(),
                      PackageVersion.VERSION,
                      PackageVersion.class.getProtectionDomain().getCodeSource().getLocation()));
    }
  }

  private static void call(Class<?> type, String method) throws Throwable {
    try {
      type.getMethod(method).invoke(null);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static ZooKeeperNode.Builder node(String servers) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .shutdownHook(false)
        .joinTimeout(Duration.ofSeconds(2));
  }

  /** The class path of this test as if its Jackson were older than what Pacekeeper needs. */
  private static final class WithoutNewerJackson extends URLClassLoader {
    WithoutNewerJackson() throws IOException {
      super(classPath(), ClassLoader.getPlatformClassLoader());
    }

    private static URL[] classPath() throws IOException {
      List<URL> urls = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
        urls.add(Path.of(entry).toUri().toURL());
      }
      return urls.toArray(URL[]::new);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.endsWith(".StreamReadConstraints")) {
        throw new ClassNotFoundException(name);
      }
      return super.findClass(name);
    }
  }
}
