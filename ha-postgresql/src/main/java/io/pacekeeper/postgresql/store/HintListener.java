package io.pacekeeper.postgresql.store;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the hints of a cluster on a connection of its own, until it is closed. */
final class HintListener implements AutoCloseable {
  private static final Duration PING = SqlConnection.MAX_IDLE.dividedBy(3);
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final SessionOptions options;
  private final Consumer<Hint> hints;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable SqlConnection current;

  HintListener(SessionOptions options, Consumer<Hint> hints) {
    this.options = options;
    this.hints = hints;
  }

  void start() {
    try {
      options.threads().start("listener", new RestartingRunnable(this::run));
    } catch (OutOfMemoryError ignored) {
      // Without its thread, polls still find every change.
    }
  }

  boolean isListening() {
    return current != null;
  }

  private void run() {
    while (closed.getCount() > 0) {
      try (SqlConnection connection = options.connect()) {
        listen(connection);
      } catch (SQLException e) {
        var _ =
            Uninterruptibles.awaitUninterruptibly(closed, RETRY.toNanos(), TimeUnit.NANOSECONDS);
      }
    }
  }

  private void listen(SqlConnection connection) throws SQLException {
    String listen = "listen " + Hint.channel(options.cluster());
    connection.execute(listen, options.timeout());
    current = connection;
    try {
      hints.accept(Hint.ANYTHING);
      long pinged = System.nanoTime();
      while (closed.getCount() > 0) {
        connection.notifications(PING).forEach(payload -> hints.accept(Hint.parse(payload)));
        if (System.nanoTime() - pinged >= PING.toNanos()) {
          // Silence can mean a dead connection, and the server ends a connection that only listens.
          connection.execute(listen, options.timeout());
          pinged = System.nanoTime();
        }
      }
    } finally {
      current = null;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    SqlConnection connection = current;
    if (connection != null) {
      connection.close();
    }
  }
}
