package io.pacekeeper.postgresql;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.Durations;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.store.PostgresLayer;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.SavedInput;
import io.pacekeeper.runtime.companion.CompanionLaunch;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.json.SavedInputFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node of a cluster that lives in a PostgreSQL database, in the schema {@code pacekeeper}. The
 * first node creates the schema if it is missing.
 *
 * <p>A node keeps three connections: one for requests, one for notifications, and one for its
 * companion.
 */
public final class PostgresNode {
  private PostgresNode() {}

  /**
   * Returns a builder of a node. The node opens its own connections.
   *
   * <p>On those connections, the node overrides timeouts, TCP options, the isolation level, {@code
   * targetServerType}, {@code preferQueryMode}, {@code readOnly}, {@code autosave} and {@code
   * maxResultBuffer}. It closes a connection that has been silent for a quarter of the lease, or
   * for 1 s if that is longer.
   *
   * <p>The node calls internal methods of the driver, so that OpenTelemetry's Java agent does not
   * trace its requests. With a driver that lacks those methods, the requests are traced.
   *
   * <p>Three limits apply:
   *
   * <ul>
   *   <li>If a plugin of the driver needs further jars, the companion cannot connect, so a failover
   *       waits for the lease.
   *   <li>A server that does not know the JVM's time zone refuses the node.
   *   <li>If the node may not call {@code pg_current_wal_insert_lsn}, it cannot tell a restart of
   *       the server from the promotion of a standby server, and assumes a promotion.
   * </ul>
   *
   * @param url a JDBC URL such as {@code jdbc:postgresql://db1,db2/shop}
   * @throws IllegalArgumentException if the URL is malformed
   */
  public static Builder builder(String url) {
    return new Builder(Database.of(url));
  }

  /** Builds a node. The cluster and the node must be named, the rest has defaults. */
  public static final class Builder extends NodeBuilder<Builder> {
    private static final Duration MIN_SESSION = Duration.ofSeconds(1);
    private static final Duration MAX_SESSION = Duration.ofHours(1);

    private Database database;
    private @Nullable Duration sessionTimeout;
    private @Nullable Path companionLog;

    Builder(Database database) {
      this.database = database;
    }

    /** Sets the login, in place of that in the URL. The password is copied. */
    public Builder credentials(String user, char[] password) {
      database = database.with(Credentials.of(user, password));
      return this;
    }

    /**
     * Reads the login from a file with the single line {@code user:password}.
     *
     * @throws IllegalArgumentException if the file is unreadable or malformed
     */
    public Builder credentialsFile(Path file) {
      database = database.with(Credentials.read(file));
      return this;
    }

    /**
     * Sets properties of the driver that the URL does not have, such as {@code user} and {@code
     * password}. The node calls the supplier for each new connection and about once per lease
     * period, so the login may change. While the supplier blocks, the node opens no connection.
     */
    public Builder properties(Supplier<Map<String, String>> current) {
      database = database.withDefaults(Objects.requireNonNull(current, "current"));
      return this;
    }

    /**
     * Sets how long the database keeps the session of a silent node, from 1 second to 1 hour. It
     * only determines how soon a fencing device may be called. Default 30 s; with a fencing device
     * and no peers, the lease less its stop budget, which is 15 s.
     */
    public Builder sessionTimeout(Duration timeout) {
      if (timeout.compareTo(MIN_SESSION) < 0 || timeout.compareTo(MAX_SESSION) > 0) {
        throw new IllegalArgumentException(
            "sessionTimeout is " + Durations.format(timeout) + ": make it 1s to 1h");
      }
      sessionTimeout = timeout;
      return this;
    }

    /**
     * Sets the folder for the companion's log. By default the companion only sends its messages to
     * the node's JVM, which logs them.
     */
    public Builder companionLog(Path folder) {
      companionLog = folder.toAbsolutePath();
      return this;
    }

    @Override
    protected CompanionLaunch newCompanion(String cluster, String node) {
      return CompanionMain.launch(database, cluster, node).withLog(companionLog, cluster, node);
    }

    @Override
    protected Function<? super SavedInput, byte[]> schedulerInputFormat() {
      return SavedInputFormat::write;
    }

    @Override
    protected boolean sharesTransactions() {
      return true;
    }

    @Override
    protected Builder self() {
      return this;
    }

    @Override
    protected ClusterLayer newLayer(String cluster, String node, LeaseOptions lease) {
      return newLayer(cluster, node, lease, SessionOptions.DEFAULT_SESSION_TIMEOUT);
    }

    @Override
    protected ClusterLayer newLayer(
        String cluster, String node, LeaseOptions lease, Duration session) {
      Duration timeout =
          sessionTimeout != null
              ? sessionTimeout
              : Ordering.natural().min(Ordering.natural().max(session, MIN_SESSION), MAX_SESSION);
      return new PostgresLayer(
          SessionOptions.ofNode(database, cluster, node, timeout, lease.length()));
    }
  }
}
