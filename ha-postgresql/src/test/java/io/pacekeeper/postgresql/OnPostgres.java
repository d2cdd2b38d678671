package io.pacekeeper.postgresql;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.store.Bodies;
import io.pacekeeper.postgresql.store.Selection;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.postgresql.store.SqlStep;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.store.json.DocumentFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Gives a test class a server, and each test a database with a login that is no superuser. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnPostgres {
  static final Duration WAIT = Duration.ofSeconds(40);
  static final DocumentKey KEY = DocumentKey.node("node1");

  /** The query for the transactions that have the checkpoints of a resource. */
  static final String OPEN =
      "select distinct pid from pg_locks l join pg_database d on d.oid = l.database where locktype = 'advisory' and objsubid = 1 and datname = current_database()";

  private static final String DEADLOCK = "40P01";

  private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
  PostgresServer server;

  /** The name of the database, and of the login that owns it. */
  String name;

  String url;

  @BeforeAll
  void startServer() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server = new PostgresServer();
  }

  @AfterAll
  void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    name = server.newDatabase();
    url = server.url(name, name);
  }

  @AfterEach
  void closeAll() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  <T extends AutoCloseable> T closing(T thing) {
    opened.push(thing);
    return thing;
  }

  static ConditionFactory soon() {
    return await().atMost(WAIT).pollInterval(Duration.ofMillis(20));
  }

  List<String> sql(String statement) throws SQLException {
    return PostgresServer.query(url, statement);
  }

  /**
   * Drops the schema under a running node. The drop and the node's requests lock the tables in
   * different orders, so PostgreSQL may end either of them for a deadlock.
   */
  void dropSchema() {
    soon()
        .ignoreExceptionsMatching(
            e -> e instanceof SQLException refused && DEADLOCK.equals(refused.getSQLState()))
        .untilAsserted(() -> sql("drop schema pacekeeper cascade"));
  }

  String through(String address) {
    return url.replace(server.address(), address);
  }

  static Connection transaction(String url) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    connection.setAutoCommit(false);
    return connection;
  }

  static PostgresNode.Builder node(String url, String node) {
    return PostgresNode.builder(url)
        .cluster("shop")
        .node(node)
        .companion(Companion.OFF)
        .warmup(false)
        .shutdownHook(false)
        .startupDelay(Duration.ZERO);
  }

  static SessionOptions options(String url) {
    return SessionOptions.ofNode(
        Database.of(url), "shop", "node1", Duration.ofSeconds(30), Duration.ofSeconds(12));
  }

  /** Returns a session that is not attached yet. */
  StoreSession session(String url) {
    StoreSession session = new StoreSession(options(url), bodies());
    closing(session::disconnect);
    return session;
  }

  StoreSession attached(String url) throws SQLException {
    StoreSession session = session(url);
    session.attach();
    return session;
  }

  private static Bodies bodies() {
    return new Bodies(Integer.MAX_VALUE, DocumentFormat::parse);
  }

  static StoreSession.Applied apply(StoreSession session, Transaction.Step... steps)
      throws SQLException {
    return session.apply(SqlStep.of(Transaction.of(steps), bodies(), Map.of()));
  }

  static StoreSession.Applied create(StoreSession session) throws SQLException {
    return apply(session, new Transaction.Create(KEY, NodeDocument.EMPTY));
  }

  static @Nullable Stored read(StoreSession session, DocumentKey key) throws SQLException {
    return session.read(Selection.of(List.of(key))).byKey().get(key);
  }

  /** Returns the text of a migration. */
  static String migration(int version) throws IOException {
    return Files.readString(
        Path.of("src/main/resources/io/pacekeeper/postgresql/V" + version + "__pacekeeper.sql"));
  }

  /** Returns the text of the migration that amends version 2. */
  static String amendment() throws IOException {
    return Files.readString(
        Path.of("src/main/resources/io/pacekeeper/postgresql/V2_1__pacekeeper.sql"));
  }

  int schemaVersion() throws SQLException {
    return Integer.parseInt(sql(Schema.STATE).get(0));
  }

  /** Waits until the nodes have committed so often. */
  void awaitCommits(int count) throws SQLException {
    String number = "select number from pacekeeper.head";
    long until = Long.parseLong(sql(number).get(0)) + count;
    soon().until(() -> Long.parseLong(sql(number).get(0)) >= until);
  }

  /** Returns a service that adds each of its activations to a list. */
  static Resource service(String id, List<Activation> activations) {
    return Resource.whileRunning(
            id,
            activation -> {
              activations.add(activation);
              new CountDownLatch(1).await();
            })
        .checkpoints()
        .build();
  }

  static Activation nth(int index, List<Activation> activations) {
    soon().until(() -> activations.size() > index);
    return activations.get(index);
  }
}
