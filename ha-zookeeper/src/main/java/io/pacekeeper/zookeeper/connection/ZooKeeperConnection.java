package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.curator.CuratorZookeeperClient;
import org.apache.curator.RetryPolicy;
import org.apache.curator.RetrySleeper;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The connection to ZooKeeper. Curator starts, replaces and closes the handles: there is another
 * one when a session has expired; whether a handle is connected is heard from the handle itself,
 * because Curator tells it late and through a queue that may drop it. Curator's framework, which
 * retries and has two threads, is not used.
 */
public final class ZooKeeperConnection implements AutoCloseable {
  private static final SafeLog log = new SafeLog(ZooKeeperConnection.class);

  /** How long closing may take before it goes on in the background. */
  private static final int CLOSE_TIMEOUT_MILLIS = 5_000;

  /** How long it takes until somebody who was not believed tries again. */
  private static final int LOGIN_AGAIN_MILLIS = 5_000;

  /** Hears of the connection; called on ZooKeeper's event thread. */
  public interface Listener {
    /** The handle is connected, for the first time or again. */
    void connected(ZooKeeper zooKeeper);

    /** The handle is not connected, or there is another one from now on. */
    void disconnected();

    /** The servers do not believe who this is; it is tried again with another handle. */
    void loginRefused();
  }

  private final ZooKeeperOptions options;
  private final Listener listener;
  private final CuratorZookeeperClient curator;
  private final AtomicReference<@Nullable Handle> latest = new AtomicReference<>();
  private volatile boolean closed;
  private volatile String refusal = "";

  public ZooKeeperConnection(ZooKeeperOptions options, Listener listener) {
    this.options = options;
    this.listener = listener;
    int timeout = options.sessionTimeoutMillis();
    // Nobody waits for the connection; Curator warns if its timeout is longer than the session's.
    this.curator =
        new CuratorZookeeperClient(
            new Handles(),
            new FixedEnsembleProvider(options.connectString()),
            timeout,
            timeout,
            CLOSE_TIMEOUT_MILLIS,
            null,
            new NoRetry(),
            false);
  }

  /**
   * Begins to connect, and goes on trying.
   *
   * @throws IllegalArgumentException if ZooKeeper's client does not like its settings
   */
  public void start() {
    try {
      curator.start();
    } catch (Exception e) {
      refusal = ConnectionTrial.sentence(e);
    }
    if (latest.get() == null) {
      curator.close();
      throw new IllegalArgumentException(
          "the ZooKeeper client cannot be created for " + options.describe() + ": " + refusal);
    }
  }

  /**
   * Leaves the server for the next one, with the session, if there are several. What was asked and
   * not answered is answered as lost.
   */
  public void leaveServer() {
    Handle current = latest.get();
    if (current != null && current.connected && !closed && options.hasSeveralServers()) {
      log.warn("a ZooKeeper server does not answer: trying the next one");
      thread(() -> leaveServer(current.zooKeeper.join())).start();
    }
  }

  private void leaveServer(ZooKeeper zooKeeper) {
    try {
      zooKeeper.updateServerList(options.connectString());
      // The client finds its connection closed when it has something to send.
      zooKeeper.exists("/", false, (rc, path, ctx, stat) -> {}, null);
    } catch (IOException e) {
      log.warn(
          "the ZooKeeper server that does not answer cannot be left: {}",
          ConnectionTrial.sentence(e));
    }
  }

  /** Ends the session. What was asked and not answered is answered as lost. */
  @Override
  public void close() {
    closed = true;
    Thread closing = thread(this::endSession);
    closing.start();
    try {
      closing.join(CLOSE_TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void endSession() {
    log.attempt("close Curator's client", curator::close);
    // Curator loads a class to close the handle. If it could not, the session would live on.
    Handle last = latest.get();
    try {
      if (last != null) {
        last.zooKeeper.join().close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void replace(Handle handle) {
    if (handle != latest.get() || closed) {
      return;
    }
    try {
      curator.reset();
    } catch (Exception e) {
      refusal = ConnectionTrial.sentence(e);
    }
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "ha-zookeeper-curator");
    thread.setDaemon(true);
    return thread;
  }

  /** Makes handles that tell this connection what becomes of them. */
  private final class Handles implements ZookeeperFactory {
    @Override
    public ZooKeeper newZooKeeper(
        String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
        throws Exception {

      Handle before = latest.get();
      if (before != null && before.connected) {
        before.connected = false;
        listener.disconnected();
      }
      Handle handle = new Handle(watcher);
      ZooKeeper zooKeeper;
      try {
        zooKeeper =
            new ZooKeeper(
                connectString,
                sessionTimeout,
                handle,
                canBeReadOnly,
                options.servers(),
                options.clientConfig());
      } catch (IOException | RuntimeException e) {
        refusal = ConnectionTrial.sentence(e);
        throw e;
      }
      Credentials credentials = options.credentials();
      if (credentials != null) {
        // Before anybody hears of the handle, so that no request goes ahead of it.
        zooKeeper.addAuthInfo(Credentials.SCHEME, credentials.token());
      }
      latest.set(handle);
      handle.zooKeeper.complete(zooKeeper);
      return zooKeeper;
    }
  }

  /** Hears what becomes of one handle, and lets Curator hear it afterwards. */
  private final class Handle implements Watcher {
    private final Watcher curatorsWatcher;
    private final CompletableFuture<ZooKeeper> zooKeeper = new CompletableFuture<>();
    private volatile boolean connected;
    private final AtomicInteger connections = new AtomicInteger();

    Handle(Watcher curatorsWatcher) {
      this.curatorsWatcher = curatorsWatcher;
    }

    @Override
    public void process(WatchedEvent event) {
      // The first event may come before the constructor of the handle has returned.
      ZooKeeper mine = zooKeeper.join();
      if (event.getType() == EventType.None && this == latest.get() && !closed) {
        changed(mine, event.getState());
      }
      curatorsWatcher.process(event);
    }

    /**
     * Takes a new session if this one is not back within its timeout. Servers that have lost their
     * data would refuse it forever.
     */
    private void giveUpLater(ZooKeeper mine) {
      int lost = connections.get();
      CompletableFuture.delayedExecutor(
              mine.getSessionTimeout(), TimeUnit.MILLISECONDS, Runnable::run)
          .execute(
              () -> {
                if (connections.get() == lost && this == latest.get() && !closed) {
                  mine.getTestable().injectSessionExpiration();
                }
              });
    }

    private void changed(ZooKeeper mine, Event.KeeperState state) {
      switch (state) {
        case SyncConnected -> {
          connected = true;
          connections.incrementAndGet();
          listener.connected(mine);
        }
        case SaslAuthenticated -> {}
        default -> {
          if (connected) {
            connected = false;
            listener.disconnected();
            giveUpLater(mine);
          }
          if (state == Event.KeeperState.AuthFailed) {
            // This handle never tries again, and what issues tickets may just have been away.
            listener.loginRefused();
            CompletableFuture.delayedExecutor(
                    LOGIN_AGAIN_MILLIS, TimeUnit.MILLISECONDS, work -> thread(work).start())
                .execute(() -> replace(this));
          }
        }
      }
    }
  }

  /** Never tries again: who asks decides that. */
  private static final class NoRetry implements RetryPolicy {
    @Override
    public boolean allowRetry(int count, long elapsedMillis, RetrySleeper sleeper) {
      return false;
    }
  }
}
