package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.store.Credentials;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;
import org.jspecify.annotations.Nullable;

/**
 * A session for a single purpose. It keeps trying to connect, and is replaced when it expires or
 * its server stops answering. Used by one thread at a time.
 */
public final class DedicatedSession implements AutoCloseable {
  private static final long LOOK_EVERY_NANOS = Duration.ofMillis(2).toNanos();

  private final ZooKeeperOptions options;
  private volatile @Nullable Handle handle;
  private volatile boolean closed;

  /** A ZooKeeper handle and its state. */
  private final class Handle implements Watcher {
    private volatile boolean connected;
    private volatile boolean over;
    private volatile @Nullable ZooKeeper zooKeeper;
    private final ClientThreads threads =
        new ClientThreads(
            new StaticHostProvider(
                new ConnectStringParser(options.connectString()).getServerAddresses()));

    boolean isOver() {
      return over || threads.hasEnded();
    }

    @Override
    public void process(WatchedEvent event) {
      threads.inWatcher();
      switch (event.getState()) {
        case SyncConnected -> connected = true;
        case Expired -> {
          over = true;
          // Reconnect now, so that a session is ready when it is needed.
          daemon(() -> replaceQuietly(this));
        }
        case AuthFailed, Closed -> over = true;
        case SaslAuthenticated -> {
          // SyncConnected arrives before this event.
        }
        default -> connected = false;
      }
    }
  }

  public DedicatedSession(ZooKeeperOptions options) {
    this.options = options;
  }

  /**
   * Waits for a connected handle, and returns null if there is none by the deadline.
   *
   * @throws IOException if a handle cannot be created
   */
  public @Nullable ZooKeeper await(long untilNanos) throws IOException {
    while (!closed && System.nanoTime() - untilNanos < 0) {
      Handle current = handle;
      if (current == null || current.isOver()) {
        replace();
      } else if (current.connected) {
        return current.zooKeeper;
      } else {
        LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
      }
    }
    return null;
  }

  /** Returns the handle if it is connected now, else null. Any thread may call this. */
  public @Nullable ZooKeeper connected() {
    Handle current = handle;
    return current != null && current.connected && !current.isOver() ? current.zooKeeper : null;
  }

  /** Replaces the session with a new one, possibly on another server. */
  public void replace() throws IOException {
    replace(handle);
  }

  /** Replaces a handle that will never connect again, if that is possible now. */
  public void repair() {
    Handle current = handle;
    // A refused login is not retried, because it would be refused again.
    ZooKeeper zooKeeper = current == null ? null : current.zooKeeper;
    if (current != null
        && current.isOver()
        && zooKeeper != null
        && zooKeeper.getState() != ZooKeeper.States.AUTH_FAILED) {
      replaceQuietly(current);
    }
  }

  private void replaceQuietly(Handle former) {
    try {
      replace(former);
    } catch (IOException e) {
      // The next call of await() tries again and throws the error.
      former.over = true;
    }
  }

  private synchronized void replace(@Nullable Handle former) throws IOException {
    if (closed || handle != former) {
      return;
    }
    Handle next = new Handle();
    ZooKeeper zooKeeper =
        new ZooKeeper(
            options.connectString(),
            options.sessionTimeoutMillis(),
            next,
            false,
            next.threads,
            options.clientConfig());
    Credentials credentials = options.credentials();
    if (credentials != null) {
      zooKeeper.addAuthInfo(Identity.DIGEST, credentials.token());
    }
    next.zooKeeper = zooKeeper;
    handle = next;
    end(former);
  }

  @Override
  public void close() {
    closed = true;
    Handle last = handle;
    handle = null;
    ZooKeeper zooKeeper = closable(last);
    if (zooKeeper != null) {
      try {
        zooKeeper.close((int) Duration.ofSeconds(1).toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Closes a handle in the background, because closing waits for the server. */
  private static void end(@Nullable Handle former) {
    ZooKeeper zooKeeper = closable(former);
    if (zooKeeper != null) {
      daemon(
          () -> {
            try {
              zooKeeper.close();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }
  }

  /** Returns the client, unless closing it would wait forever for its send thread. */
  private static @Nullable ZooKeeper closable(@Nullable Handle handle) {
    ZooKeeper zooKeeper = handle == null ? null : handle.zooKeeper;
    if (handle == null || zooKeeper == null || !handle.threads.hasSenderEnded()) {
      return zooKeeper;
    }
    zooKeeper.getTestable().injectSessionExpiration(); // Ends the event thread.
    return null;
  }

  private static void daemon(Runnable work) {
    Thread thread = new Thread(work, "companion-session");
    thread.setDaemon(true);
    thread.start();
  }
}
