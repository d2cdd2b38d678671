package io.pacekeeper.postgresql.store;

import com.google.common.collect.Ordering;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Regularly opens a new connection, to detect changes that the client's existing connection would
 * not notice: the server is shutting down, the address now leads to another primary, or the
 * client's login has changed. In those cases the probe closes the client's connection, so that the
 * client reconnects. If the new connection fails for any other reason, the existing one is kept.
 *
 * <p>A probe runs every 20 s, or once per lease if that is shorter. It detects nothing behind a
 * connection pooler, or if the address leads to no server.
 *
 * <p>In a smart shutdown, PostgreSQL refuses new connections but keeps serving the existing ones,
 * so the node would renew its lease for ever. With the probe, the node disconnects within one
 * interval, and its services stop within one more lease.
 */
final class ConnectionProbe {
  private static final BackgroundLog LOG = new BackgroundLog(ConnectionProbe.class);
  private static final Duration AT_LEAST_EVERY = Duration.ofSeconds(20);
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private final SessionOptions options;
  private final long everyNanos;

  /** False for a companion, which has no log, and for a tool. */
  private final boolean holdsLease;

  private long begunNanos = System.nanoTime();
  private CountDownLatch ended = new CountDownLatch(0);
  private volatile boolean fetching;
  private volatile String refusal = "";

  ConnectionProbe(SessionOptions options) {
    this.options = options;
    this.holdsLease = options.isOfNode() && options.creating();
    Duration lease = options.timeout().multipliedBy(SessionOptions.TIMEOUTS_PER_LEASE);
    this.everyNanos =
        (holdsLease ? Ordering.natural().min(lease, AT_LEAST_EVERY) : AT_LEAST_EVERY).toNanos();
  }

  /** Begins a probe on a thread of its own, if one is due. */
  void look(SqlConnection used) {
    if (System.nanoTime() - begunNanos >= everyNanos) {
      begin(used);
    }
  }

  /** Begins a probe even if none is due, and waits briefly for its end. */
  void lookNow(SqlConnection used) {
    begin(used);
    var _ = Uninterruptibles.awaitUninterruptibly(ended, MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void begin(SqlConnection used) {
    if (ended.getCount() > 0) {
      return;
    }
    CountDownLatch end = new CountDownLatch(1);
    begunNanos = System.nanoTime();
    ended = end;
    try {
      options.threads().start("probe", () -> run(used, end));
    } catch (OutOfMemoryError noThread) {
      end.countDown();
    }
  }

  private void run(SqlConnection used, CountDownLatch end) {
    try (SqlConnection fresh =
        Connector.open(used.server(), propertiesFor(used), options.timeout(), options.threads())) {
      if (!fresh.hasTheServerOf(used)) {
        giveUp(used, "its address leads to another primary");
      } else if (fresh.hasTheUserOf(used.properties())) {
        options.database().hasAdmitted(fresh);
      } else {
        requireRole(fresh);
        giveUp(used, "its login has changed");
      }
      refusal = "";
    } catch (SQLException e) {
      if (SqlErrors.is(e, SqlErrors.SHUTTING_DOWN)) {
        giveUp(used, "the server shuts down");
      } else if (SqlErrors.isLoginRefused(e)) {
        refused(SqlErrors.describe(e));
      }
    } finally {
      end.countDown();
    }
  }

  /**
   * Returns the current properties, or the last good ones if the application's code fails or
   * blocks. A server says that it shuts down before it looks at the login.
   */
  private Map<String, String> propertiesFor(SqlConnection used) {
    Map<String, String> proven = options.database().provenProperties();
    Map<String, String> last = proven.isEmpty() ? used.properties() : proven;
    if (fetching) {
      return last;
    }
    FutureTask<Map<String, String>> fetch =
        new FutureTask<>(() -> {
          try {
            return options.database().properties();
          } finally {
            fetching = false;
          }
        });
    fetching = true;
    try {
      options.threads().start("login", fetch);
      return Uninterruptibles.getUninterruptibly(
          fetch, options.timeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return last;
    } catch (OutOfMemoryError noThread) {
      fetching = false;
      return last;
    }
  }

  /** A login without the role must not replace a working login. */
  private void requireRole(SqlConnection fresh) throws SQLException {
    StoreSession trial = new StoreSession(options.forTrialOf(fresh), new Bodies());
    try {
      trial.attach();
      trial.end();
    } finally {
      trial.disconnect();
    }
  }

  private void refused(String why) {
    if (holdsLease && !why.equals(refusal)) {
      LOG.error(
          "cluster={} node={} keeps its connection, but could not open another one to {}: {}; {}",
          options.cluster(),
          options.node(),
          options.database(),
          why,
          RequestLoop.OWN_LOGIN);
    }
    refusal = why;
  }

  private void giveUp(SqlConnection used, String why) {
    if (holdsLease) {
      LOG.info(
          "cluster={} node={} connects to {} anew, because {}",
          options.cluster(),
          options.node(),
          options.database(),
          why);
    }
    used.close();
  }
}
