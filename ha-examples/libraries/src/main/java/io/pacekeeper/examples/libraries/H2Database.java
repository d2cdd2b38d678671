package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Scanner;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens H2's file on a disk that the nodes share, on one node at a time. The application's threads
 * use the database. Never interrupt them, because an interrupt can close the file.
 */
@HaResource("database")
public class H2Database {
  /** What the application does with the database. It must take less than the stop budget. */
  public interface Work {
    void run(Connection connection) throws SQLException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(H2Database.class);

  private final String url;
  private @Nullable Activation activation;
  private @Nullable Connection connection;
  private volatile @Nullable Connection probe;

  public H2Database(Path file) {
    url =
        "jdbc:h2:"
            + file.toAbsolutePath()
            + ";DB_CLOSE_ON_EXIT=FALSE" // Else SIGTERM closes the database before the stop.
            + ";WRITE_DELAY=0" // Else a crash loses the commits of the last 500 ms.
            + ";QUERY_TIMEOUT=3000"; // The stop waits for the running statement.
  }

  @Start
  public synchronized void start(Activation activation) throws SQLException {
    this.activation = activation;
    connection = DriverManager.getConnection(url);
    probe = DriverManager.getConnection(url); // The monitor must not wait for the application.
  }

  /**
   * Runs work on the database, and returns true once its commits are on disk. Returns false if the
   * database is not active on this node.
   */
  public synchronized boolean use(Work work) throws SQLException {
    if (connection == null || activation == null || !activation.isValid()) {
      return false;
    }
    work.run(connection);
    try (Statement statement = connection.createStatement()) {
      // H2 does not fsync at a commit, so a host crash would lose commits.
      statement.execute("checkpoint sync");
    }
    return true;
  }

  /** After a failed write H2 refuses all statements, but {@code isValid()} is still true. */
  @Monitor(interval = "2s")
  public void check() throws SQLException {
    try (Statement statement = requireNonNull(probe).createStatement()) {
      statement.execute("select 1");
    }
  }

  @Stop
  public synchronized void stop() {
    try (Connection ofApplication = connection;
        Connection ofMonitor = probe) {
      connection = null; // The last connection closes the database, and unlocks its file.
    } catch (SQLException e) {
      LOG.warn("the database had failed", e); // H2 has closed the file, and repeats the error.
    }
  }

  /**
   * Runs each line of the standard input as SQL. Arguments: ZooKeeper servers, node name and the
   * database's file: {@code localhost:2181 node1 orders}.
   */
  public static void main(String[] args) {
    var database = new H2Database(Path.of(args[2]));
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(database).join()) {
      for (var lines = new Scanner(System.in, UTF_8); lines.hasNextLine(); ) {
        System.out.println(execute(database, lines.nextLine()));
      }
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private static String execute(H2Database database, String sql) {
    Work work =
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
          }
        };
    try {
      return database.use(work) ? "done" : "the database is not active here";
    } catch (SQLException e) {
      return e.toString();
    }
  }
}
