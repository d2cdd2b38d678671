package io.pacekeeper.store;

import io.pacekeeper.api.admin.ClusterAdmin;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that connects to the cluster when it is first needed. Thread-safe.
 *
 * <p>If connecting fails, for example because the cluster does not exist yet, the next call opens a
 * new connection. Reusing the old one would be wrong: a connection that is older than the cluster
 * does not know the cluster's access lists, and cannot tell a mistyped name from an empty cluster.
 */
public final class DeferredClient implements AutoCloseable {
  private final String cluster;
  private final Supplier<ClusterClient> connector;

  // Guarded by this.
  private @Nullable ClusterClient connected;
  private boolean closed;

  /**
   * Creates a client without a connection.
   *
   * @param connector connects, or throws a {@link io.pacekeeper.api.HaException} after its timeout
   */
  public DeferredClient(String cluster, Supplier<ClusterClient> connector) {
    this.cluster = cluster;
    this.connector = connector;
  }

  /** Wraps a client that is connected already. */
  public static DeferredClient of(ClusterClient client) {
    DeferredClient deferred = new DeferredClient(client.cluster(), () -> client);
    deferred.keep(client);
    return deferred;
  }

  String cluster() {
    return cluster;
  }

  /** Returns the connection, and first tries to connect if there has never been one. */
  public ClusterClient get() {
    ClusterClient current = current();
    // Connecting holds no lock, so that neither close() nor another caller waits for it.
    return current != null ? current : keep(connector.get());
  }

  private synchronized @Nullable ClusterClient current() {
    if (closed && connected == null) {
      throw closedException();
    }
    return connected;
  }

  /** Keeps the first connection, and closes a connection that comes later or after the end. */
  private ClusterClient keep(ClusterClient fresh) {
    ClusterClient kept;
    synchronized (this) {
      if (connected == null && !closed) {
        connected = fresh;
        return fresh;
      }
      kept = connected;
    }
    fresh.close();
    if (kept == null) {
      throw closedException();
    }
    return kept;
  }

  IllegalStateException closedException() {
    return new IllegalStateException(
        "the connection to cluster " + cluster + " is closed: connect again");
  }

  /** Returns an administrator whose requests connect if they have to. */
  public ClusterAdmin admin() {
    return ClusterClient.admin(cluster, () -> get().store());
  }

  @Override
  public void close() {
    ClusterClient last;
    synchronized (this) {
      closed = true;
      last = connected;
    }
    if (last != null) {
      last.close();
    }
  }
}
