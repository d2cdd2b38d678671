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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.CachedQuery;
import org.postgresql.core.QueryExecutor;
import org.postgresql.util.PSQLWarning;

/**
 * A connection on which each request is one message and one transaction. One thread at a time sends
 * requests.
 *
 * <p>A direct connection sets its isolation level only once, which saves a statement for each
 * request. Behind a pooler, each request has to set the level.
 */
public final class SqlConnection implements AutoCloseable {
  /** After this silence the server ends a connection, whose client may be gone. */
  public static final Duration MAX_IDLE = Duration.ofSeconds(30);

  /** Pgpool-II would give a query to a replica. */
  private static final String TO_THE_PRIMARY = "/*NO LOAD BALANCE*/ ";

  private static final String READ_COMMITTED = "set transaction isolation level read committed; ";

  /**
   * A pooler names another process than the one that runs statements. Its other clients would
   * inherit the settings.
   */
  private static final String PREPARE =
      """
      select current_setting('transaction_read_only') = 'on', pooled, extract(epoch from pg_postmaster_start_time()),
        case when not pooled then set_config('default_transaction_isolation', 'read committed', false)
          || set_config('idle_session_timeout', '%ss', false) end
      from (select pg_backend_pid() <> %s as pooled) found\
      """;

  /** So much fits into the buffer of a socket. A longer write can block, and has no timeout. */
  private static final int UNBLOCKED_CHARS = 8_000;

  private static final int CHARS_PER_MILLISECOND = 1_000;

  private final Connection connection;
  private final String server;
  private final Map<String, String> properties;
  private final Executor threads;

  /** Whether each request has to set its isolation. */
  private volatile boolean pooled = true;

  private volatile String serverStart = "";

  /** Reads the current row. */
  @FunctionalInterface
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  SqlConnection(
      Connection connection, String server, Map<String, String> properties, StoreThreads threads) {
    this.connection = connection;
    this.server = server;
    this.properties = properties;
    this.threads = work -> runAside(threads, work);
  }

  /** Replaces the server's defaults, and throws unless it takes writes. */
  void prepare(Duration timeout) throws SQLException {
    record Found(boolean readOnly, boolean pooled, String start) {}
    int backend = connection.unwrap(PGConnection.class).getBackendPID();
    Found found =
        query(
                PREPARE.formatted(MAX_IDLE.toSeconds(), backend),
                timeout,
                row -> new Found(row.getBoolean(1), row.getBoolean(2), row.getString(3)))
            .get(0);
    if (found.readOnly()) {
      throw new SQLException("no server that answers takes writes", SqlErrors.READ_ONLY);
    }
    pooled = found.pooled();
    serverStart = found.start();
  }

  /** Returns the URL of its one server. */
  public String server() {
    return server;
  }

  /** Returns the properties of the driver with which it has logged in. */
  public Map<String, String> properties() {
    return properties;
  }

  public boolean hasTheUserOf(Map<String, String> other) {
    return Objects.equals(properties.get("user"), other.get("user"));
  }

  public boolean hasTheServerOf(SqlConnection other) {
    return serverStart.equals(other.serverStart);
  }

  private static void runAside(StoreThreads threads, Runnable work) {
    try {
      threads.start("io", work);
    } catch (OutOfMemoryError noThread) {
      work.run();
    }
  }

  static int millis(Duration timeout) {
    return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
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
      boolean hasRows = send(statement, TO_THE_PRIMARY + (pooled ? READ_COMMITTED : "") + sql);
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
   * Works like {@link Statement#execute(String)}, but calls the driver's internal API. Tracing
   * agents instrument {@code execute}, and would create a trace for each of the node's requests.
   */
  private boolean send(Statement statement, String sql) throws SQLException {
    try {
      CachedQuery query = connection.unwrap(BaseConnection.class).createQuery(sql, false, false);
      return statement
          .unwrap(BaseStatement.class)
          .executeWithFlags(query, QueryExecutor.QUERY_EXECUTE_AS_SIMPLE);
    } catch (LinkageError otherDriver) {
      // This version of the driver lacks those internal methods. Nothing has been sent yet.
      return statement.execute(sql);
    }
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

  /** Returns whether a pooler is in between. */
  public boolean isPooled() {
    return pooled;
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
      // From Java 24 on, abort() of older drivers throws, because it checks a permission.
      if (!connection.isClosed()) {
        threads.execute(connection.unwrap(BaseConnection.class).getQueryExecutor()::abort);
      }
    } catch (SQLException ignored) {
      // It is broken already.
    }
  }
}
