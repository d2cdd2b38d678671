package io.pacekeeper.postgresql.store;

import com.google.common.collect.Ordering;
import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what only a new connection shows: that the server shuts down, or that the node has
 * another login. It then closes the node's connection. No other outcome disturbs the node.
 */
final class ConnectionProbe {
  private static final BackgroundLog LOG = new BackgroundLog(ConnectionProbe.class);
  private static final Duration AT_LEAST_EVERY = Duration.ofSeconds(20);

  private final SessionOptions options;
  private final long everyNanos;
  private long begunNanos = System.nanoTime();
  private volatile boolean running;
  private volatile String refusal = "";

  ConnectionProbe(SessionOptions options) {
    this.options = options;
    Duration lease = options.timeout().multipliedBy(SessionOptions.TIMEOUTS_PER_LEASE);
    this.everyNanos = Ordering.natural().min(lease, AT_LEAST_EVERY).toNanos();
  }

  /** Begins a probe on a thread of its own, if one is due. */
  void look(@Nullable SqlConnection used) {
    if (used == null
        || running
        || !options.isOfNode()
        || System.nanoTime() - begunNanos < everyNanos) {
      return;
    }
    begunNanos = System.nanoTime();
    running = true;
    try {
      options.threads().start("probe", () -> run(used));
    } catch (OutOfMemoryError noThread) {
      running = false;
    }
  }

  private void run(SqlConnection used) {
    try (SqlConnection fresh =
        Connector.open(
            used.server(),
            options.database().fetchProperties(),
            options.timeout(),
            options.threads())) {
      if (Objects.equals(fresh.login().get("user"), used.login().get("user"))) {
        options.database().hasAdmitted(fresh);
      } else {
        requireRole();
        giveUp(used, "its login has changed");
      }
      refusal = "";
    } catch (SQLException e) {
      if (SqlErrors.is(e, SqlErrors.SHUTTING_DOWN)) {
        giveUp(used, "the server shuts down");
      } else if (SqlErrors.isLoginRefused(e) && !refusal.equals(SqlErrors.describe(e))) {
        refusal = SqlErrors.describe(e);
        LOG.error(
            "cluster={} node={} keeps its connection, but could not open another one to {}: {}; {}",
            options.cluster(),
            options.node(),
            options.database(),
            refusal,
            RequestLoop.OWN_LOGIN);
      }
    } finally {
      running = false;
    }
  }

  /** A login without the role node must not replace one that works. */
  private void requireRole() throws SQLException {
    StoreSession trial = new StoreSession(options.withoutCreating(), new Bodies());
    try {
      trial.attach();
      trial.end();
    } finally {
      trial.disconnect();
    }
  }

  private void giveUp(SqlConnection used, String why) {
    LOG.info(
        "cluster={} node={} connects to {} anew, because {}",
        options.cluster(),
        options.node(),
        options.database(),
        why);
    used.close();
  }
}
