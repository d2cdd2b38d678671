package io.pacekeeper.postgresql.store;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread of a {@link PostgresLayer}. It keeps one connection, and sends one request at a time.
 *
 * <p>After a lock timeout, a deadlock or a full disk, the node and its peers should act as in an
 * outage of the store. So this loop tells the node that the connection was lost, and then resumes
 * the session. The connection is not really closed, because new logins would add load to a
 * struggling server.
 */
final class RequestLoop {
  static final String OWN_LOGIN =
      "if the application itself can connect, give the node a login that works: pacekeeper.user and pacekeeper.password in Spring Boot, otherwise its credentials";

  private static final BackgroundLog LOG = new BackgroundLog(RequestLoop.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(2);

  private final SessionOptions options;
  private final StoreSession session;
  private final RequestQueue queue;
  private final Watcher watcher;
  private final Losses losses;
  private final Consumer<Input.FromLayer> mailbox;

  private final Backoff retries;
  private final Backoff warnings = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));
  private final CountDownLatch ended = new CountDownLatch(1);

  private volatile StoreSession.@Nullable Attached attached;
  private volatile @Nullable String cause;
  private volatile boolean loginRefused;

  /** Whether the server has accepted the login, but denied access to the cluster. */
  private volatile boolean clusterRefused;

  private volatile boolean closed;
  private long warnAtNanos = System.nanoTime();

  RequestLoop(
      SessionOptions options,
      StoreSession session,
      RequestQueue queue,
      Watcher watcher,
      Losses losses,
      Consumer<Input.FromLayer> mailbox) {
    this.options = options;
    this.session = session;
    this.queue = queue;
    this.watcher = watcher;
    this.losses = losses;
    this.mailbox = mailbox;

    this.retries = new Backoff(Duration.ofMillis(10), options.pollInterval());
  }

  void start() {
    options.threads().start("requests", new RestartingRunnable(this::run));
  }

  StoreSession.@Nullable Attached attached() {
    return attached;
  }

  /** Returns why the last connection or attempt has failed, or null if there is a connection. */
  @Nullable String cause() {
    return attached == null ? why() : null;
  }

  private @Nullable String why() {
    String delay = losses.delay();
    return delay == null ? cause : delay;
  }

  boolean isLoginRefused() {
    return attached == null && loginRefused;
  }

  String noConnection() {
    String why = why();
    return (clusterRefused ? "no access to its cluster in " : "no connection to ")
        + options.database()
        + (why == null ? "" : ": " + why);
  }

  private void run() {
    session.disconnect(); // An error may have ended the last run in the middle of a request.
    detach();
    while (!closed) {
      try {
        serve(connect());
      } catch (SQLException e) {
        failed(e);
      }
    }
    session.end();
    detach();
    ended.countDown();
  }

  private StoreSession.Attached connect() throws SQLException {
    StoreSession.Attached found = session.resume();
    if (options.isOfNode()) {
      losses.settle(found.loss());
    }
    watcher.look(session, found);
    attached = found;
    queue.setOpen(true);
    mailbox.accept(new Input.Connected(found.session(), options.sessionTimeout()));
    return found;
  }

  private void serve(StoreSession.Attached found) throws SQLException {
    long begun = System.nanoTime();
    while (!closed) {
      RequestQueue.Request request =
          queue.next(Math.min(watcher.nanosUntilDue(), session.nanosUntilKeepAlive()));
      watcher.look(session, found);
      if (request != null) {
        send(request);
        queue.done();
      }
      session.keepAlive();
      session.probe();
      if (System.nanoTime() - begun > options.timeout().toNanos()) {
        retries.reset();
        warnings.reset();
        warnAtNanos = begun;
      }
    }
  }

  private void send(RequestQueue.Request request) throws SQLException {
    try {
      request.run(session);
    } catch (SQLException e) {
      boolean refused = SqlErrors.isRefusal(e);
      // Renewals need no checkpoints, and go on.
      if (!refused && !SqlErrors.is(e, SqlErrors.CHECKPOINTS_LOCKED)) {
        throw e;
      }
      request.fail(SqlErrors.describe(e), refused);
      if (options.isOfNode() && SqlErrors.is(e, SqlErrors.DENIED)) {
        throw e; // A node that has lost its role must not keep its session, and so look online.
      }
    }
  }

  private void failed(SQLException e) {
    boolean repeated = attached == null && cause != null;
    cause = SqlErrors.describe(e);
    loginRefused = SqlErrors.isLoginRefused(e);
    clusterRefused = !loginRefused && SqlErrors.needsRepair(e);
    // A node whose cluster is gone keeps its connection, so that no other node recreates it.
    if (!SqlErrors.isSetback(e) && !SqlErrors.is(e, SqlErrors.NOT_FOUND)) {
      session.disconnect();
    }
    detach();
    session.probe();
    boolean refused = SqlErrors.needsRepair(e);
    if (refused) {
      mailbox.accept(new Input.NotAdmitted(options.database() + " refuses: " + cause));
    }
    if (repeated && options.isOfNode() && !closed && System.nanoTime() - warnAtNanos >= 0) {
      warnAtNanos = System.nanoTime() + warnings.next().toNanos();
      if (loginRefused) {
        LOG.error(
            "cluster={} node={} runs nothing, because it has {}; {}",
            options.cluster(),
            options.node(),
            noConnection(),
            OWN_LOGIN);
      } else {
        LOG.warn("cluster={} node={} it has {}", options.cluster(), options.node(), noConnection());
      }
    }
    if (!closed) {
      queue.next((refused ? AFTER_REFUSAL : retries.next()).toNanos());
    }
  }

  /** Refuses requests until the session has attached again. */
  private void detach() {
    queue.setOpen(false);
    watcher.disconnected();
    if (attached != null && !closed) {
      mailbox.accept(new Input.Disconnected());
    }
    attached = null;
    queue.failAll("there is " + noConnection());
  }

  void close() {
    boolean waits = !closed && attached != null;
    closed = true;
    losses.close();
    queue.wake();
    if (waits) {
      var _ =
          Uninterruptibles.awaitUninterruptibly(
              ended, CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    }
  }
}
