package io.pacekeeper.postgresql.connection;

import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.util.PSQLWarning;

/**
 * A connection on which each request is one message and one transaction. Only {@link #close} is
 * thread-safe.
 */
public final class SqlConnection implements AutoCloseable {
  private static final int OLDEST_VERSION = 15;

  /** So much fits into the buffer of a socket. A longer write can block, and has no timeout. */
  private static final int UNBLOCKED_CHARS = 8_000;

  private static final int CHARS_PER_MILLISECOND = 1_000;

  /** The store relies on these. A query timeout would cancel the wait for a replica. */
  private static final Map<String, String> FIXED =
      Map.of(
          "preferQueryMode", "simple",
          "targetServerType", "primary",
          "readOnly", "false",
          "autosave", "never",
          "queryTimeout", "0",
          "loginTimeout", "0",
          "maxResultBuffer", "",
          "tcpKeepAlive", "true",
          "tcpNoDelay", "true",
          "ApplicationName", "pacekeeper");

  private static final List<String> TIMEOUTS = List.of("connectTimeout", "socketTimeout");

  private final Connection connection;
  private final Executor threads;

  /** Reads the current row. */
  @FunctionalInterface
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private SqlConnection(Connection connection, Executor threads) {
    this.connection = connection;
    this.threads = threads;
  }

  /** Throws if a property of the driver would have no effect. */
  public static void requireFree(String property) {
    if (FIXED.containsKey(property) || TIMEOUTS.contains(property)) {
      throw new IllegalArgumentException(
          "Pacekeeper sets the driver's property " + property + " itself: leave it out");
    } else if (property.startsWith("zookeeper.")) {
      throw new IllegalArgumentException(
          "the property " + property + " is not for PostgreSQL: leave it out");
    }
  }

  /**
   * Connects to the primary.
   *
   * @param timeout how long each server may be silent
   */
  public static SqlConnection open(Database database, Duration timeout, StoreThreads threads)
      throws SQLException {
    Properties properties = new Properties();
    properties.putAll(database.properties());
    properties.putAll(FIXED);
    for (String name : TIMEOUTS) {
      properties.setProperty(name, Long.toString(Math.max(1, millis(timeout) / 1_000)));
    }
    // DriverManager would not find a driver in another class loader.
    Connection connection =
        Objects.requireNonNull(new Driver().connect(database.url(), properties));
    int version = connection.getMetaData().getDatabaseMajorVersion();
    if (version < OLDEST_VERSION) {
      connection.close();
      throw new SQLException(
          "it has version %s: upgrade it to %s or newer".formatted(version, OLDEST_VERSION),
          SqlErrors.TOO_OLD);
    }
    return new SqlConnection(connection, work -> runAside(threads, work));
  }

  private static void runAside(StoreThreads threads, Runnable work) {
    try {
      threads.start("io", work);
    } catch (OutOfMemoryError noThread) {
      work.run();
    }
  }

  private static int millis(Duration timeout) {
    return (int) Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE));
  }

  /** Runs statements that return no rows of interest. */
  public void execute(String sql, Duration timeout) throws SQLException {
    query(sql, timeout, row -> true);
  }

  /** Runs statements, and returns their rows. A long request gets more time than the timeout. */
  public <T> List<T> query(String sql, Duration timeout, RowReader<T> reader) throws SQLException {
    int millis = millis(timeout.plusMillis(sql.length() / CHARS_PER_MILLISECOND));
    if (sql.length() <= UNBLOCKED_CHARS) {
      return run(sql, millis, reader);
    }
    FutureTask<List<T>> sending = new FutureTask<>(() -> run(sql, millis, reader));
    threads.execute(sending);
    try {
      return Uninterruptibles.getUninterruptibly(sending, millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw e.getCause() instanceof SQLException cause
          ? cause
          : new SQLException("it does not answer", e);
    }
  }

  private <T> List<T> run(String sql, int millis, RowReader<T> reader) throws SQLException {
    connection.setNetworkTimeout(threads, millis);
    List<T> all = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      boolean hasRows = statement.execute(sql);
      requireReplicated(statement.getWarnings());
      for (; hasRows || statement.getUpdateCount() >= 0; hasRows = statement.getMoreResults()) {
        ResultSet rows = statement.getResultSet();
        while (hasRows && rows.next()) {
          all.add(reader.read(rows));
        }
      }
    }
    return all;
  }

  /**
   * The server reports success if the wait for a replica is cancelled, with a warning that has no
   * code.
   */
  private static void requireReplicated(@Nullable SQLWarning first) throws SQLException {
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      if (warning instanceof PSQLWarning own
          && "SyncRepWaitForLSN".equals(own.getServerErrorMessage().getRoutine())) {
        throw new SQLException("the wait for its synchronous replica was cancelled");
      }
    }
  }

  /**
   * Returns whether a pooler is in between: it names another process than the one that runs
   * statements.
   */
  public boolean isPooled(int backend) throws SQLException {
    return connection.unwrap(PGConnection.class).getBackendPID() != backend;
  }

  /** Waits for notifications, and returns their payloads. */
  public List<String> notifications(Duration timeout) throws SQLException {
    List<String> payloads = new ArrayList<>();
    for (PGNotification one :
        connection.unwrap(PGConnection.class).getNotifications(millis(timeout))) {
      payloads.add(one.getParameter());
    }
    return payloads;
  }

  /** Closes it in the background, because a TLS socket waits for a write that blocks. */
  @Override
  public void close() {
    try {
      connection.abort(threads);
    } catch (SQLException ignored) {
      // It is broken already.
    }
  }
}
