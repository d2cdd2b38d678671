package io.pacekeeper.examples.libraries;

import static java.util.stream.Collectors.toSet;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.examples.libraries.WorkLog.Piece;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** JVMs of {@link BusyNode}, with ZooKeeper, Kafka, PostgreSQL and an HTTP client. */
final class BusyCluster implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final List<String> NODES = List.of("node1", "node2", "node3", "node4");

  private final Path folder;
  private final Orders orders;
  private final KafkaBroker kafka;
  private final String topic;
  private final int port = Ports.reserve();
  private final Set<String> answered = ConcurrentHashMap.newKeySet();
  private final Caller client;
  private final Map<String, Process> jvms = new HashMap<>();
  private final AtomicInteger records;
  final EmbeddedZooKeeper zooKeeper;

  /** The backlog is the number of records that wait in Kafka. */
  BusyCluster(Path folder, int backlog) throws Exception {
    this.folder = folder;
    orders = new Orders();
    kafka = new KafkaBroker(folder, NODES);
    topic = kafka.newTopic(backlog);
    records = new AtomicInteger(backlog);
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    client = new Caller(this::request);
  }

  private void request() throws IOException {
    String id = UUID.randomUUID().toString();
    if (Http.get(port, id)) {
      answered.add(id);
    }
  }

  /** Returns the connection of a request that the server never answers. */
  Socket openLongPoll() throws IOException {
    return Http.openLongPoll(port);
  }

  /** Adds a row to the table that Debezium follows, and a record to Kafka's topic. */
  void addOrder() throws SQLException {
    orders.insert();
    kafka.send(topic, records.incrementAndGet());
  }

  /** Returns the network between a node and the two backends, Kafka and PostgreSQL. */
  List<TcpProxy> routesOf(String node) {
    return List.of(kafka.route(node), orders.route(node));
  }

  /** Starts a JVM, and waits until its node has joined. */
  Process start(String node) throws IOException {
    List<String> command =
        ChildJvm.command(
            List.of("-Xmx256m"),
            BusyNode.class.getName(),
            zooKeeper.connectString(),
            node,
            folder.toString(),
            Integer.toString(port),
            kafka.route(node).connectString(),
            topic,
            orders.route(node).connectString());
    Path log = folder.resolve(node + ".log");
    Process jvm =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    jvms.put(node, jvm);
    await().atMost(TIMEOUT).until(() -> Files.readString(log).contains(BusyNode.JOINED));
    return jvm;
  }

  ZooKeeperCluster connect() {
    return ZooKeeperCluster.builder(zooKeeper.connectString()).cluster("shop").connect();
  }

  /** Returns the work of an example in all JVMs, in the order in which it began. */
  List<Piece> work(Example example) throws IOException {
    List<Piece> all = new ArrayList<>();
    for (String node : jvms.keySet()) {
      all.addAll(WorkLog.read(folder, node));
    }
    return all.stream()
        .filter(piece -> piece.example() == example)
        .sorted(Comparator.comparingLong(Piece::began))
        .toList();
  }

  /** Returns the ids of the work that has had its effect. No JVM may run any more. */
  Set<String> results(Example example) throws IOException, SQLException {
    return switch (example) {
      case JETTY -> answered;
      case LUCENE -> Documents.committedIn(folder.resolve("index"));
      case H2 -> rows();
      case EXECUTOR, KAFKA, QUARTZ, DEBEZIUM ->
          work(example).stream().filter(Piece::hasEnded).map(Piece::id).collect(toSet());
    };
  }

  private Set<String> rows() throws SQLException {
    Set<String> ids = new HashSet<>();
    try (Connection connection =
            DriverManager.getConnection("jdbc:h2:" + folder.resolve("database"));
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select id from writes")) {
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
    }
    return ids;
  }

  @Override
  public void close() throws IOException, SQLException {
    jvms.values().forEach(Process::destroyForcibly);
    client.close();
    zooKeeper.close();
    kafka.close();
    orders.close();
  }
}
