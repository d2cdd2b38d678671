package io.pacekeeper.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Tries a claim again while another transaction holds the row of the resource. That may be the
 * transaction of a JVM that was killed, as long as the database has not noticed.
 *
 * @param limit how long it tries
 * @param queryTimeout the most for one statement
 */
record ClaimWait(Duration limit, Duration queryTimeout) {
  private static final Duration MIN_QUERY = Duration.ofSeconds(1);
  private static final long PAUSE = Duration.ofMillis(50).toNanos();

  /**
   * The SQL states of waits that were ended: by a timeout or a cancellation, or because the lock
   * was not free.
   */
  private static final Set<String> HELD_UP = Set.of("57014", "55P03", "HYT00");

  /** One attempt. */
  @FunctionalInterface
  interface Attempt {
    void run(TimedSql sql) throws SQLException;
  }

  void run(Connection connection, Writer writer, Attempt attempt) throws SQLException {
    long until = System.nanoTime() + limit.toNanos();
    while (true) {
      Duration left = Duration.ofNanos(until - System.nanoTime());
      Duration most = left.compareTo(queryTimeout) < 0 ? left : queryTimeout;
      try {
        attempt.run(new TimedSql(most.compareTo(MIN_QUERY) < 0 ? MIN_QUERY : most, true));
        return;
      } catch (SQLException e) {
        if (!isHeldUp(e) || !connection.getAutoCommit()) {
          throw e;
        }
        if (Thread.currentThread().isInterrupted()) {
          throw givenUp(writer, "before it was interrupted", e);
        }
        if (until - System.nanoTime() <= 0) {
          throw givenUp(writer, "within " + limit.toMillis() + " ms", e);
        }
      }
      LockSupport.parkNanos(this, PAUSE);
    }
  }

  private static boolean isHeldUp(SQLException e) {
    return e instanceof SQLTimeoutException
        || e instanceof SQLTransactionRollbackException
        || (e.getSQLState() != null
            && (HELD_UP.contains(e.getSQLState()) || e.getSQLState().startsWith("40")));
  }

  private static SQLException givenUp(Writer writer, String when, SQLException e) {
    return new SQLTimeoutException(
        "%s could not be claimed %s, as another transaction holds its row: have the database end the transactions of dead clients, in PostgreSQL with client_connection_check_interval (%s)"
            .formatted(writer.resource(), when, e.getMessage()),
        e.getSQLState(),
        e.getErrorCode(),
        e);
  }
}
