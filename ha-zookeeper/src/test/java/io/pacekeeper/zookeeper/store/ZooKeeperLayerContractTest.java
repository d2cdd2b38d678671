package io.pacekeeper.zookeeper.store;

import static org.awaitility.Awaitility.await;

import com.google.common.net.HostAndPort;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.testkit.ClusterLayerContract;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.fixture.RawClient;
import io.pacekeeper.zookeeper.fixture.ServerOfVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The ZooKeeper layer keeps every promise of a cluster layer, against a real server. */
class ZooKeeperLayerContractTest extends ClusterLayerContract {
  private static ServerOfVersion server;
  private static Path data;
  private final Map<ClusterLayer, TcpProxy> proxies = new HashMap<>();
  private final String cluster = UUID.randomUUID().toString();
  private final ZnodePaths paths = new ZnodePaths(ZooKeeperOptions.DEFAULT_CHROOT, cluster);

  /** One for a whole test, because closing it takes a tenth of a second. */
  private RawClient raw;

  @BeforeAll
  static void startServer(@TempDir Path directory) throws Exception {
    data = directory;
    server = new ServerOfVersion(directory);
    server.start();
    // ci/previous-zookeeper looks for these lines.
    int port = HostAndPort.fromString(server.connectString()).getPort();
    System.out.println(FourLetterWordMain.send4LetterWord("127.0.0.1", port, "srvr"));
    System.out.println("Client version: " + Version.getFullVersion());
  }

  @AfterAll
  static void stopServer() {
    server.stop();
  }

  /**
   * This comes before the layers are closed: a frozen one would wait for its answer for seconds.
   */
  @AfterEach
  void endFrozenConnections() {
    proxies.values().stream().filter(TcpProxy::isStalled).forEach(TcpProxy::close);
  }

  @Override
  protected ClusterLayer newLayer() {
    TcpProxy proxy = new TcpProxy(server.connectString());
    ClusterLayer layer = new ZooKeeperLayer(ZooKeeperOptions.of(proxy.connectString(), cluster));
    proxies.put(layer, proxy);
    return layer;
  }

  @Override
  protected void breakConnection(ClusterLayer layer) {
    proxies.get(layer).cut();
  }

  @Override
  protected void expireSession(ClusterLayer layer) throws Exception {
    RawClient.endSession(server.connectString(), handle(layer));
  }

  @Override
  protected void closeStore() throws Exception {
    proxies.values().forEach(TcpProxy::close);
    if (raw != null) {
      raw.close();
    }
  }

  @Override
  protected void stopStore() {
    server.stop();
  }

  @Override
  protected void startStore() {
    server.start();
  }

  @Override
  protected void corrupt(DocumentKey key) throws Exception {
    raw().setData(paths.of(key), "{\"type\":".getBytes(StandardCharsets.UTF_8), -1);
  }

  @Override
  protected void delete(DocumentKey key) throws Exception {
    raw().delete(paths.of(key), -1);
  }

  @Override
  protected String rewrite(DocumentKey key, UnaryOperator<String> change) throws Exception {
    String json =
        change.apply(new String(raw().getData(paths.of(key), false, null), StandardCharsets.UTF_8));
    raw().setData(paths.of(key), json.getBytes(StandardCharsets.UTF_8), -1);
    return json;
  }

  private ZooKeeper raw() throws Exception {
    if (raw == null) {
      raw = new RawClient(server.connectString());
    }
    return raw.zooKeeper();
  }

  @Override
  protected void freeze(ClusterLayer layer, String name, int unsentBytes, Runnable request) {
    proxies.get(layer).stallIn(name, unsentBytes);
    request.run();
    await().until(proxies.get(layer)::isStalled);
  }

  @Override
  protected AutoCloseable backUp() throws IOException {
    Map<Path, byte[]> backup = new HashMap<>();
    server.stop();
    for (Path file : files()) {
      backup.put(file, Files.readAllBytes(file));
    }
    server.start();
    return () -> {
      server.stop();
      for (Path file : files()) {
        Files.delete(file);
      }
      for (Map.Entry<Path, byte[]> file : backup.entrySet()) {
        Files.write(file.getKey(), file.getValue());
      }
      server.start();
    };
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static ZooKeeper handle(ClusterLayer layer) {
    return await().until(((ZooKeeperLayer) layer)::connected, handle -> handle != null);
  }
}
