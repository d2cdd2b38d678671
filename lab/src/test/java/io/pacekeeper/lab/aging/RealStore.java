package io.pacekeeper.lab.aging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** The server of a cluster, with access to what it holds. */
interface RealStore extends AutoCloseable {
  String CLUSTER = "shop";

  /** Starts {@code ZooKeeper} or {@code PostgreSQL}. */
  static RealStore start(String kind, Path folder)
      throws IOException, InterruptedException, SQLException {
    return kind.equals("PostgreSQL") ? new OnPostgres() : new OnZooKeeper(folder);
  }

  /** Returns the builder of a node that has every default. */
  static NodeBuilder<?> node(String address, String name) {
    NodeBuilder<?> builder =
        address.startsWith("jdbc:")
            ? PostgresNode.builder(address)
            : ZooKeeperNode.builder(address);
    return builder.cluster(CLUSTER).node(name);
  }

  /** Returns the host and the port. */
  String server();

  /** Returns the address that an application would use for this host and port. */
  String addressAt(String server);

  default String address() {
    return addressAt(server());
  }

  default ClusterClient connect() {
    return new StoreSettings(address(), null, CLUSTER, null, null, Map.of()).connect();
  }

  /** Returns the JSON with which a visitor logs in to the page, unless the cluster is open. */
  default Optional<String> login() {
    return Optional.empty();
  }

  /** Returns a text that is in each request which writes the history. */
  String writeOfHistory();

  /** Counts what the server holds: its records, its connections and their watches. */
  Map<String, Long> count() throws SQLException;

  /** Lets a document look as if it had been written so often. */
  void setVersion(DocumentKey key, int version) throws SQLException;

  @Override
  void close() throws IOException;

  final class OnZooKeeper implements RealStore {
    private final ZooKeeperServer server;
    private final ServerCnxnFactory connections;

    private OnZooKeeper(Path folder) throws IOException, InterruptedException {
      Path data = Files.createTempDirectory(folder, "zookeeper");
      server = new ZooKeeperServer(data.toFile(), data.toFile(), ZooKeeperServer.DEFAULT_TICK_TIME);
      connections =
          ServerCnxnFactory.createFactory(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      connections.startup(server);
    }

    @Override
    public String server() {
      return "127.0.0.1:" + connections.getLocalPort();
    }

    @Override
    public String addressAt(String server) {
      return server;
    }

    @Override
    public String writeOfHistory() {
      return "\"entries\"";
    }

    @Override
    public Map<String, Long> count() {
      return Map.of(
          "znodes", (long) tree().getNodeCount(),
          "watches", (long) tree().getWatchCount(),
          "connections", (long) connections.getNumAliveConnections());
    }

    @Override
    public void setVersion(DocumentKey key, int version) {
      String path = ZooKeeperOptions.of(server(), CLUSTER).paths().of(key);
      tree().getNode(path).stat.setVersion(version);
    }

    private DataTree tree() {
      return server.getZKDatabase().getDataTree();
    }

    @Override
    public void close() throws IOException {
      connections.shutdown();
      server.getZKDatabase().close();
    }
  }

  final class OnPostgres implements RealStore {
    private final PostgresServer server;

    /** The name of the database, and of its owner. */
    private final String name;

    private OnPostgres() throws IOException, InterruptedException, SQLException {
      assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
      server = new PostgresServer();
      name = server.newDatabase();
    }

    @Override
    public String server() {
      return server.address();
    }

    @Override
    public String addressAt(String other) {
      return server.url(name, name).replace(server(), other);
    }

    @Override
    public Optional<String> login() {
      return Optional.of(
          "{\"user\":\"%s\",\"password\":\"%s\"}".formatted(name, PostgresServer.PASSWORD));
    }

    @Override
    public String writeOfHistory() {
      return "{\"kind\":\"history\",\"do\":\"set\"";
    }

    @Override
    public Map<String, Long> count() throws SQLException {
      Map<String, Long> counts = new TreeMap<>();
      for (String table :
          PostgresServer.query(
              address(), "select tablename from pg_tables where schemaname = 'pacekeeper'")) {
        counts.merge("rows", count("pacekeeper." + table), Long::sum);
      }
      String connections = "pg_stat_activity where application_name = 'pacekeeper'";
      counts.put("connections", count(connections));
      counts.put("watches", count(connections + " and query like '%listen %'"));
      return counts;
    }

    private long count(String rows) throws SQLException {
      return Long.parseLong(PostgresServer.query(address(), "select count(*) from " + rows).get(0));
    }

    @Override
    public void setVersion(DocumentKey key, int version) throws SQLException {
      PostgresServer.query(
          address(),
          "update pacekeeper.document set version = %s where kind = '%s' and name = '%s'"
              .formatted(version, key.kind().name().toLowerCase(Locale.ROOT), key.node()));
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}
