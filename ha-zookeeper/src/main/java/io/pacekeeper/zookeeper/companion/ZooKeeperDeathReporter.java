package io.pacekeeper.zookeeper.companion;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.store.companion.Obstacles;
import io.pacekeeper.store.companion.WarmUp;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ConnectionTrial;
import io.pacekeeper.zookeeper.connection.DedicatedSession;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.DocumentReader;
import io.pacekeeper.zookeeper.store.LastReadings;
import io.pacekeeper.zookeeper.store.MultiRequest;
import io.pacekeeper.zookeeper.store.PendingReplies;
import io.pacekeeper.zookeeper.store.ZooKeeperErrors;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Reports the death of a node's JVM to ZooKeeper. The session is opened and the code is warmed up
 * in advance. If the cluster has stored a failover plan for the node beforehand, a report takes one
 * transaction. Otherwise it needs one round of reads first.
 */
public final class ZooKeeperDeathReporter implements DeathReporter {
  /**
   * The longest timeout of the companion's ZooKeeper session. With a longer timeout, the client
   * would notice too late that its server is cut off.
   */
  private static final Duration MAX_SESSION = Duration.ofSeconds(10);

  /**
   * How long the companion waits for a connection before it tells its node that it cannot report a
   * crash. A switch to another ZooKeeper server takes less time, and is not worth a change of the
   * node's status.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final String NO_SESSION = "it has no session with ZooKeeper";
  private static final long CHECK_EVERY_NANOS = Duration.ofSeconds(30).toNanos();

  /**
   * A version that the cluster's root znode never has, so that a test write with this version
   * always fails. The root is not written often enough for its version to overflow to this value.
   */
  private static final int NO_VERSION = -2;

  private static final long POLL_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final String node;
  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private final AccessTracker access;
  private final ZooKeeperErrors errors;
  private final LastReadings lastReadings = new LastReadings();
  private final DedicatedSession session;
  private final PlanFollower plan;

  /**
   * Encodes a transaction as ZooKeeper operations. The lambda is created in advance, because
   * linking it on first use would delay the report of a death.
   */
  private final Function<Transaction, List<Op>> encoder;

  /** Guards the ZooKeeper session, which the warm-up and the report of a death share. */
  private final ReentrantLock sessionLock = new ReentrantLock();

  private volatile boolean closed;
  private volatile String explanation = "";

  /**
   * Whether the connection to ZooKeeper has changed since the right to write was checked. Each
   * connection logs in anew, and may have other rights.
   */
  private final AtomicBoolean reconnected = new AtomicBoolean();

  /**
   * The ACL that the cluster's root znode had when a test write proved the companion's right to
   * write; null if that right is not proved.
   */
  private @Nullable List<ACL> verifiedAcl;

  private long checkedNanos;
  private boolean warm;

  public ZooKeeperDeathReporter(CompanionSettings settings) {
    this.node = settings.node();
    Duration asked = settings.options().sessionTimeout();
    this.options =
        settings
            .options()
            .withSessionTimeout(asked.compareTo(MAX_SESSION) < 0 ? asked : MAX_SESSION);
    this.paths = options.paths();
    this.access = new AccessTracker(options);
    this.errors = new ZooKeeperErrors(options, access, true);
    this.plan = new PlanFollower(node, paths, access);
    this.session =
        new DedicatedSession(
            options,
            () -> {
              reconnected.set(true);
              lastReadings.distrustAll();
              plan.wake();
            });
    this.encoder = steps -> new MultiRequest(paths, lastReadings, access.get(), steps).operations();
  }

  @Override
  public void open(Log log) {
    Obstacles obstacles = new Obstacles(log);
    Thread.ofPlatform().name("companion-connect").daemon().start(() -> stayReady(obstacles));
  }

  /**
   * Keeps the companion ready to report a death: holds a ZooKeeper session with the right to write,
   * and reads each change of the DC's plan for the node's failover. Tells the node when there is no
   * such session.
   */
  private void stayReady(Obstacles obstacles) {
    Backoff delays = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30));
    Supplier<String> cause =
        Suppliers.memoizeWithExpiration(
            () -> ConnectionTrial.explain(options), CHECK_EVERY_NANOS, TimeUnit.NANOSECONDS);
    boolean expected = true;
    String noSession = "";
    while (!closed) {
      try {
        session.repair();
        ZooKeeper zooKeeper =
            expected
                ? session.await(System.nanoTime() + CONNECT_TIMEOUT.toNanos())
                : session.connected();
        expected = zooKeeper != null;
        if (zooKeeper == null) {
          // Tell the node why a crash could not be reported now. Prefer a fault that is already
          // known, such as a refused login, to the vaguer "no session" that results from it.
          boolean known = obstacles.hasFault() && !obstacles.current().equals(noSession);
          if (!known) {
            noSession = NO_SESSION + ": " + cause.get();
          }
          reportObstacle(obstacles, known ? obstacles.current() : noSession);
          LockSupport.parkNanos(POLL_INTERVAL_NANOS);
          continue;
        }
        requireRightToWrite(zooKeeper);
        reportObstacle(obstacles, "");
        if (!warm) {
          warmUp(zooKeeper);
          warm = true;
          obstacles.ready(options.connectString());
        }
        delays.reset();
        session.resetDelay();
        plan.follow(zooKeeper);
      } catch (IOException | KeeperException | RuntimeException e) {
        verifiedAcl = null;
        // Do not report a missing znode right after the start, because the node may still be
        // creating the cluster.
        if (!(e instanceof KeeperException.NoNodeException && obstacles.isStarting())) {
          reportObstacle(obstacles, obstacle(e));
        }
        long delay = delays.next().toNanos();
        LockSupport.parkNanos(delay);
        if (delay > POLL_INTERVAL_NANOS && !closed) {
          // After repeated failures, open a new session: a new login or another server may succeed.
          replaceSession();
        }
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void reportObstacle(Obstacles obstacles, String newest) {
    if (!closed) {
      obstacles.set(newest);
    }
  }

  private String obstacle(Exception e) {
    Code code = e instanceof KeeperException failure ? failure.code() : null;
    if (code == Code.NONODE) {
      return options.describe() + " does not exist";
    }
    if (code != null && session.hasLoginFailed() && errors.needsLogin(code)) {
      return errors.loginFailed();
    }
    boolean denied = code == Code.NOAUTH || code == Code.SESSIONCLOSEDREQUIRESASLAUTH;
    if (denied && options.credentials() == null && !options.hasLogin()) {
      return "it has no login: put that into the file that java.security.auth.login.config names";
    }
    return code == Code.NOAUTH && !access.lists().areForOthers()
        ? "it needs the role node"
        : describe(e);
  }

  /**
   * Checks that the companion may write to the cluster, by a write with a wrong version: ZooKeeper
   * checks the permission before the version, so BadVersion proves the permission. The check costs
   * a transaction, so it is repeated only if the connection or the root's ACL has changed.
   */
  private void requireRightToWrite(ZooKeeper zooKeeper) throws IOException, KeeperException {
    if (reconnected.getAndSet(false)) {
      verifiedAcl = null;
    }
    if (verifiedAcl != null && System.nanoTime() - checkedNanos < CHECK_EVERY_NANOS) {
      return;
    }
    checkedNanos = System.nanoTime();
    read(zooKeeper, List.of());
    List<ACL> root = access.get().root();
    if (root == null || !root.equals(verifiedAcl)) {
      try {
        multi(zooKeeper, List.of(Op.setData(paths.root(), new byte[0], NO_VERSION)));
      } catch (KeeperException.BadVersionException permitted) {
        verifiedAcl = root;
      }
    }
  }

  private void warmUp(ZooKeeper zooKeeper) throws IOException, KeeperException {
    for (WarmUp<Op> warmUp = new WarmUp<>(node, encoder); !warmUp.isDone(); ) {
      sessionLock.lock();
      try {
        if (closed) {
          return;
        }
        if (warmUp.wantsRead()) {
          // Empty the cache of parsed documents for these keys, so that this practice read runs the
          // parser. The parser's code is then already loaded when a real death is reported.
          warmUp.keys().forEach(lastReadings::forget);
          warmUp.take(read(zooKeeper, warmUp.keys()));
        }
        carryOut(warmUp.pass(plan.prepared()), new DeathReport.Done<>(""), 0); // Links its switch.
      } catch (IllegalStateException noAccessList) {
        throw KeeperException.create(Code.NOAUTH);
      } finally {
        sessionLock.unlock();
      }
      LockSupport.parkNanos(WarmUp.PAUSE.toNanos());
    }
    multi(zooKeeper, List.of(Op.check(paths.root(), -1)));
  }

  private static DeathReport.Step<Op> decide(DeathReport<Op> report, Map<DocumentKey, Stored> read)
      throws KeeperException {
    try {
      return report.read(read, Instant.now());
    } catch (IllegalStateException e) {
      // The report cannot create a znode, because the companion does not know which ACL to give it.
      // That happens if the companion's login lacks the role "node", so throw "not authorized".
      throw KeeperException.create(Code.NOAUTH);
    }
  }

  @Override
  public void explain(String how) {
    explanation = how;
  }

  @Override
  public String confirm(String incarnation, long giveUpAtNanos) {
    return confirm(incarnation, LeaseDocument.Host.UNKNOWN, giveUpAtNanos);
  }

  @Override
  public String confirm(String incarnation, LeaseDocument.Host host, long giveUpAtNanos) {
    boolean first = !closed;
    // Setting closed ends the warm-up, if the warm-up is still running.
    closed = true;
    session.resetDelay();
    sessionLock.lock();
    try {
      DeathCertificate certificate = new DeathCertificate(node, incarnation, host, explanation);
      DeathReport<Op> report =
          new DeathReport<>(certificate, encoder, System.nanoTime(), giveUpAtNanos);
      return carryOut(
          report,
          first ? report.begin(plan.prepared(), Instant.now()) : report.begin(),
          giveUpAtNanos);
    } finally {
      sessionLock.unlock();
    }
  }

  /**
   * Returns whether the node's death would now be reported without a further read, from the
   * failover plan that was read in advance.
   */
  @VisibleForTesting
  boolean hasPlan(String incarnation) {
    return plan.isReadyFor(incarnation);
  }

  private String carryOut(DeathReport<Op> report, DeathReport.Step<Op> first, long giveUpAtNanos) {
    DeathReport.Step<Op> step = first;
    String problem = "ZooKeeper could not be reached";
    while (true) {
      try {
        switch (step) {
          case DeathReport.Send<Op> send ->
              step =
                  send(send.operations())
                      ? report.committed(System.nanoTime())
                      : report.failed(problem, false, System.nanoTime());
          case DeathReport.Read<Op> read -> {
            LockSupport.parkNanos(read.afterNanos());
            ZooKeeper zooKeeper = session.await(giveUpAtNanos);
            step =
                zooKeeper == null
                    ? report.failed(problem, false, System.nanoTime())
                    : decide(report, read(zooKeeper, read.keys()));
          }
          case DeathReport.Done<Op> done -> {
            return done.result();
          }
        }
      } catch (IOException e) {
        problem = describe(e);
        replaceSession();
        step = report.failed(problem, false, System.nanoTime());
      } catch (KeeperException e) {
        problem = describe(e);
        step = report.failed(problem, isFinal(e.code()), System.nanoTime());
      } catch (RuntimeException e) {
        step = report.failed(e.toString(), true, System.nanoTime());
      }
    }
  }

  /** Writes a transaction, or returns false if there is no connection. */
  private boolean send(List<Op> operations) throws IOException, KeeperException {
    ZooKeeper zooKeeper = session.connected();
    if (zooKeeper != null) {
      multi(zooKeeper, operations);
    }
    return zooKeeper != null;
  }

  private void replaceSession() {
    try {
      session.replace();
    } catch (IOException e) {
      // Ignore the failure to open a new session: the next attempt to use the session reports the
      // error.
    }
  }

  /**
   * Returns whether this ZooKeeper error is permanent, so that retrying the report is pointless.
   */
  private static boolean isFinal(Code code) {
    return switch (code) {
      case NOAUTH, AUTHFAILED, INVALIDACL, BADARGUMENTS, MARSHALLINGERROR, UNIMPLEMENTED -> true;
      default -> false;
    };
  }

  private String describe(Exception e) {
    return e instanceof KeeperException failure
        ? errors.describe(failure.code())
        : String.valueOf(e.getMessage());
  }

  /**
   * Reads the documents with these keys, and omits those that do not exist. The result reflects
   * every change that ZooKeeper has committed before this call.
   */
  private Map<DocumentKey, Stored> read(ZooKeeper zooKeeper, List<DocumentKey> keys)
      throws IOException, KeeperException {
    CompletableFuture<Map<DocumentKey, Stored>> done = new CompletableFuture<>();
    Map<DocumentKey, Stored> found = new TreeMap<>();

    DocumentReader reader = new DocumentReader(paths, lastReadings);
    PendingReplies replies =
        new PendingReplies(
            keys.size() + 2,
            code -> {
              if (code == Code.OK) {
                done.complete(found);
              } else {
                done.completeExceptionally(KeeperException.create(code));
              }
            });
    // A ZooKeeper session answers requests in order, so the reads after this sync see every change
    // that was committed before the sync.
    zooKeeper.sync(paths.root(), (rc, path, ctx) -> replies.arrived(Code.get(rc)), null);
    // Read the cluster's current ACLs, too, because the znodes that the report creates need them.
    access.read(zooKeeper, replies::arrived);
    for (DocumentKey key : keys) {
      reader.read(
          zooKeeper,
          key,
          new DocumentReader.Answer() {
            @Override
            public void found(Stored stored) {
              found.put(key, stored);
              replies.arrived(Code.OK);
            }

            @Override
            public void absent() {
              replies.arrived(Code.OK);
            }

            @Override
            public void failed(Code code) {
              replies.arrived(code);
            }
          });
    }
    return await(done);
  }

  private static void multi(ZooKeeper zooKeeper, List<Op> operations)
      throws IOException, KeeperException {
    CompletableFuture<List<OpResult>> done = new CompletableFuture<>();
    zooKeeper.multi(
        operations,
        (rc, path, ctx, results) -> {
          if (rc == Code.OK.intValue()) {
            done.complete(results == null ? List.of() : results);
          } else {
            done.completeExceptionally(KeeperException.create(Code.get(rc)));
          }
        },
        null);
    await(done);
  }

  private static <T> T await(CompletableFuture<T> future) throws IOException, KeeperException {
    try {
      return future.get(DeathReport.ANSWER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException("ZooKeeper does not answer", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof KeeperException failure) {
        throw failure;
      }
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    closed = true;
    session.close();
  }
}
