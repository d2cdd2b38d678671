package io.pacekeeper.postgresql;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.store.ClientLocator;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.DeferredClient;
import io.pacekeeper.store.StoreSettings;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster in PostgreSQL, for a program that reads or administers it without being
 * a node. Thread-safe. A request that fails throws a {@link io.pacekeeper.api.HaException}.
 *
 * <p>It keeps one database connection open. Every 20 s it briefly opens another, to detect a new
 * primary or PostgreSQL's smart shutdown. Once it has been asked to locate a service, it keeps
 * three connections, and briefly opens two.
 */
public final class PostgresCluster implements AutoCloseable {
  private final DeferredClient client;
  private final ClientLocator locator;

  private PostgresCluster(DeferredClient client) {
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
        DeferredClient.of(new PostgresProvider().connect(settings(url, cluster, login), false)));
  }

  /**
   * Returns at once, and connects in the background as soon as PostgreSQL answers and has the
   * cluster. Until then, the log says why not, {@link #locate} is empty and stale, and other
   * requests throw. Uses the login that the JDBC URL names.
   *
   * @throws IllegalArgumentException if the URL or the cluster's name is malformed
   */
  public static PostgresCluster start(String url, String cluster) {
    return start(url, cluster, null);
  }

  /**
   * Like {@link #start(String, String)}, with a login that has a role in the cluster. The password
   * is copied.
   */
  public static PostgresCluster start(String url, String cluster, String user, char[] password) {
    return start(url, cluster, Credentials.of(user, password));
  }

  private static PostgresCluster start(String url, String cluster, @Nullable Credentials login) {
    StoreSettings settings = settings(url, Objects.requireNonNull(cluster, "cluster"), login);
    PostgresProvider provider = new PostgresProvider();
    provider.check(settings);
    PostgresCluster started =
        new PostgresCluster(new DeferredClient(cluster, () -> provider.connect(settings, false)));
    started.locator.start();
    return started;
  }

  private static StoreSettings settings(String url, String cluster, @Nullable Credentials login) {
    return new StoreSettings(url, null, cluster, login, null, Map.of());
  }

  /** Returns the administrator of the cluster. The history shows this JVM's user as the author. */
  public ClusterAdmin admin() {
    return client.admin();
  }

  /** Reads the status of the cluster. */
  public ClusterStatus status() {
    return client.get().status();
  }

  /** Explains why a resource runs on its node and not on another one. */
  public Explanation explain(String resource) {
    return client.get().explain(resource);
  }

  /**
   * Returns where a resource is active, and what it has published. Answers from memory, also in an
   * outage. After {@code connect}, the first call waits for the store, at most as long as any other
   * request. After {@code start}, no call waits.
   *
   * @throws IllegalStateException if this connection is closed
   */
  public ServiceLocation locate(String resource) {
    return locator.locate(resource);
  }

  /**
   * Tells a listener the answer of {@link #locate} soon, and then each time that it changes. All
   * listeners share one thread. A slow listener misses answers that are already outdated, and a
   * call that takes over 5 s is logged.
   *
   * @throws IllegalStateException if this connection is closed
   */
  public void addListener(String resource, Consumer<? super ServiceLocation> listener) {
    locator.addListener(resource, listener);
  }

  /**
   * Removes a listener of a resource. Does not wait for a call that is under way.
   *
   * @param listener the object that was added; a method reference is a new object each time
   * @return whether the listener was there
   */
  public boolean removeListener(String resource, Consumer<? super ServiceLocation> listener) {
    return locator.removeListener(resource, listener);
  }

  /** Ends the connection. The cluster goes on. */
  @Override
  public void close() {
    locator.close();
    client.close();
  }
}
