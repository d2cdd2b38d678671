package io.pacekeeper.postgresql;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.store.ClientLocator;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster in PostgreSQL, for a program that reads or administers it without being
 * a node. Thread-safe. A request that fails throws a {@link io.pacekeeper.api.HaException}.
 */
public final class PostgresCluster implements AutoCloseable {
  private final ClusterClient client;
  private final ClientLocator locator;

  private PostgresCluster(ClusterClient client) {
    this.client = client;
    this.locator = new ClientLocator(client);
  }

  /** Connects with the login that a JDBC URL names. */
  public static PostgresCluster connect(String url, String cluster) {
    return connect(url, cluster, null);
  }

  /** Connects with a login that has a role in the cluster. The password is copied. */
  public static PostgresCluster connect(String url, String cluster, String user, char[] password) {
    return connect(url, cluster, Credentials.of(user, password));
  }

  private static PostgresCluster connect(String url, String cluster, @Nullable Credentials login) {
    return new PostgresCluster(
        new PostgresProvider()
            .connect(new StoreSettings(url, null, cluster, login, null, Map.of()), false));
  }

  /** Returns the administrator of the cluster. The history shows this JVM's user as the author. */
  public ClusterAdmin admin() {
    return client.admin();
  }

  /** Reads the status of the cluster. */
  public ClusterStatus status() {
    return client.status();
  }

  /** Explains why a resource runs on its node and not on another one. */
  public Explanation explain(String resource) {
    return client.explain(resource);
  }

  /**
   * Returns where a resource is active, and what it has published. Answers from memory, also in an
   * outage. Only the first call waits for the store, at most as long as any other request.
   *
   * @throws IllegalStateException if this connection is closed
   */
  public ServiceLocation locate(String resource) {
    return locator.locate(resource);
  }

  /**
   * Tells a listener the answer of {@link #locate} soon, and then each time that it changes. All
   * listeners share one thread. A slow one misses answers that are already outdated.
   *
   * @throws IllegalStateException if this connection is closed
   */
  public void addListener(String resource, Consumer<? super ServiceLocation> listener) {
    locator.addListener(resource, listener);
  }

  /** Ends the connection. The cluster goes on. */
  @Override
  public void close() {
    locator.close();
    client.close();
  }
}
