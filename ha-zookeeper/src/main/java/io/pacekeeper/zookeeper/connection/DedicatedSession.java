package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.store.Credentials;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A session for a single purpose. It keeps trying to connect, and is replaced when it expires or
 * its server stops answering. The time between two clients grows until {@link #resetDelay} is
 * called. Thread-safe.
 */
public final class DedicatedSession implements AutoCloseable {
  private static final long LOOK_EVERY_NANOS = Duration.ofMillis(2).toNanos();

  private final ZooKeeperOptions options;
  private final Runnable onChange;
  private final Backoff delays = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));
  private long nextClientNanos = System.nanoTime();
  private volatile @Nullable Handle handle;
  private volatile boolean closed;

  /** A ZooKeeper handle and its state. */
  private final class Handle implements Watcher {
    private volatile boolean connected;
    private volatile boolean over;
    private volatile boolean loginFailed;
    private volatile @Nullable Long lostNanos;
    private volatile @Nullable ZooKeeper zooKeeper;
    private final ClientThreads threads =
        new ClientThreads(
            KeyStoreWait.around(options.servers(), options, () -> over || closed), null);

    boolean isOver() {
      return over || threads.hasEnded() || isRefused() || isLostForLong();
    }

    /** Servers that have lost their data refuse a client forever, and never expire its session. */
    private boolean isLostForLong() {
      Long lost = lostNanos;
      return lost != null && System.nanoTime() - lost > options.sessionTimeout().toNanos();
    }

    boolean isRefused() {
      ZooKeeper mine = zooKeeper;
      return mine != null && mine.getState() == ZooKeeper.States.AUTH_FAILED;
    }

    @Override
    public void process(WatchedEvent event) {
      threads.inWatcher();
      switch (Logins.state(event)) {
        case SyncConnected -> {
          lostNanos = null;
          connected = true;
        }
        case Expired -> {
          over = true;
          // Reconnect now, so that a session is ready when it is needed.
          daemon(() -> replaceQuietly(this));
        }
        case Closed -> over = true;
        // The client goes on without a login, unless its state says that it is refused.
        case AuthFailed -> loginFailed = options.hasSaslLogin();
        // SyncConnected arrives before this event.
        case SaslAuthenticated -> loginFailed = false;
        default -> {
          if (connected) {
            lostNanos = System.nanoTime();
          }
          connected = false;
        }
      }
      onChange.run();
    }
  }

  public DedicatedSession(ZooKeeperOptions options) {
    this(options, () -> {});
  }

  /**
   * Creates a session.
   *
   * @param onChange called when the connection comes or goes; must not block
   */
  public DedicatedSession(ZooKeeperOptions options, Runnable onChange) {
    this.onChange = onChange;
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
        replace(current);
      } else if (current.connected) {
        return current.zooKeeper;
      }
      LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
    }
    return null;
  }

  /** Returns the handle if it is connected now, else null. Any thread may call this. */
  public @Nullable ZooKeeper connected() {
    Handle current = handle;
    return current != null && current.connected && !current.isOver() ? current.zooKeeper : null;
  }

  /** Returns whether the client has failed to log in, and has connected without its login. */
  public boolean hasLoginFailed() {
    Handle current = handle;
    return current != null && current.loginFailed;
  }

  /** Lets the next client be created at once: this one has worked, or the need is urgent. */
  public synchronized void resetDelay() {
    delays.reset();
    nextClientNanos = System.nanoTime();
  }

  /** Gives up the session. A new one follows when it is due, possibly on another server. */
  public void replace() throws IOException {
    replace(handle);
  }

  /** Replaces a handle that will never connect again, if that is possible now. */
  public void repair() {
    Handle current = handle;
    if (current == null || current.isOver()) {
      replaceQuietly(current);
    }
  }

  private void replaceQuietly(@Nullable Handle former) {
    try {
      replace(former);
    } catch (IOException e) {
      // The next call of await() tries again and throws the error.
    }
  }

  private synchronized void replace(@Nullable Handle former) throws IOException {
    if (closed || handle != former) {
      return;
    }
    if (former != null) {
      former.over = true;
    }
    if (System.nanoTime() - nextClientNanos < 0) {
      return;
    }
    nextClientNanos = System.nanoTime() + delays.next().toNanos();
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
      daemon(() -> {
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
    Thread.ofPlatform().name("companion-session").daemon().start(work);
  }
}
