package io.pacekeeper.examples.libraries;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.lucene.store.FSDirectory;
import org.eclipse.jetty.server.Handler;

/** A node with all defaults that runs all examples, keeps them busy, and logs their work. */
final class BusyNode {
  /** A task of Quartz takes 8 s, which is more than the stop budget. */
  static final int STEPS = 16;

  /** While the folder has this file, a task of Quartz goes on until it must end. */
  static final String ENDLESS = "endless";

  static final Duration LONG_CALL = Duration.ofSeconds(12);

  static final String JOINED = "the busy node has joined";

  private final String name;
  private final Path folder;
  private final WorkLog log;
  private final AtomicLong ids = new AtomicLong();

  private BusyNode(String name, Path folder) throws IOException {
    this.name = name;
    this.folder = folder;
    this.log = new WorkLog(folder, name);
  }

  /** Arguments: ZooKeeper, node name, shared folder, HTTP port, Kafka, topic and PostgreSQL. */
  public static void main(String[] args) throws IOException {
    new BusyNode(args[1], Path.of(args[2]))
        .run(args[0], Integer.parseInt(args[3]), args[4], args[5], args[6]);
  }

  private void run(String zooKeeper, int port, String kafka, String topic, String postgres)
      throws IOException {
    var index = new LuceneIndex(FSDirectory.open(folder.resolve("index")));
    var database = new H2Database(folder.resolve("database"));
    Handler handler = Http.servlet(id -> work(Example.JETTY, id, 1_500));
    Properties debezium = Orders.settings(postgres, folder);
    debezium.setProperty("snapshot.mode", "no_data"); // A snapshot begins anew after each stop.
    var builder =
        ZooKeeperNode.builder(zooKeeper)
            .cluster("shop")
            .node(name)
            .resource(new ExecutorTasks(() -> work(Example.EXECUTOR, newId(), 1_500)))
            .resource(new JettyServer(Http.address(port), handler))
            .resource(index)
            .resource(database)
            .resource(new KafkaLoop(kafka, topic, id -> work(Example.KAFKA, id, 200)).resource())
            .resource(QuartzJobs.resource("* * * * * ?", this::report))
            .resource(
                new DebeziumChanges(
                    debezium, change -> work(Example.DEBEZIUM, Orders.idOf(change), 200)));
    try (Caller indexer = new Caller(() -> addDocument(index));
        Caller clerk = new Caller(() -> database.use(this::addRow));
        HaNode node = builder.join()) {
      System.out.println(JOINED);
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private void addDocument(LuceneIndex index) throws IOException {
    String id = newId();
    index.add(Documents.slow(id, () -> work(Example.LUCENE, id, 500)));
  }

  private void addRow(Connection connection) throws SQLException {
    String id = newId();
    work(Example.H2, id, 500);
    try (Statement statement = connection.createStatement()) {
      statement.execute("create table if not exists writes (id varchar)");
      statement.execute("insert into writes values '" + id + "'");
    }
  }

  /** The id of a step is that of its task, a slash, and the step's number. */
  private void report(BooleanSupplier mustEnd) {
    String task = newId();
    for (int step = 1; step <= STEPS || Files.exists(folder.resolve(ENDLESS)); step++) {
      if (mustEnd.getAsBoolean()) {
        return;
      }
      work(Example.QUARTZ, task + "/" + step, 500);
    }
  }

  /** Returns a file that turns the example's next piece of work into a long call. */
  static File longCallOf(Example example, Path folder) {
    return folder.resolve(example + ".long").toFile();
  }

  private void work(Example example, String id, long millis) {
    log.work(example, id, longCallOf(example, folder).delete() ? LONG_CALL.toMillis() : millis);
  }

  private String newId() {
    return name + "-" + ids.incrementAndGet();
  }
}
