package io.pacekeeper.postgresql.companion;

import com.google.common.base.Throwables;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.postgresql.store.Bodies;
import io.pacekeeper.postgresql.store.ChangeFeed;
import io.pacekeeper.postgresql.store.Selection;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.postgresql.store.SqlStep;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.runtime.thread.Backoff;
import io.pacekeeper.store.companion.Obstacles;
import io.pacekeeper.store.companion.SmallDocuments;
import io.pacekeeper.store.companion.WarmUp;
import io.pacekeeper.store.json.UnknownFields;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs in the companion process, and records in PostgreSQL that the node's JVM has died.
 *
 * <p>This class reads the node's succession plan and encodes it as SQL while the JVM is alive.
 * After the death, one read fetches the current version of the node's lease, because this store
 * does not announce renewals. One transaction then records the death and applies the plan.
 */
public final class PostgresDeathReporter implements DeathReporter {

  private static final Duration RETRY = Duration.ofMillis(200);

  /**
   * How long the connection may be down before the companion tells its node that it cannot report a
   * crash. A restart of the database takes less time, and is not worth a change of the node's
   * status.
   */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final String PROPERTY = "property.";

  private final Map<String, String> properties = new ConcurrentHashMap<>();
  private final SessionOptions options;
  private final Bodies bodies = new Bodies(SmallDocuments.MAX_BYTES, SmallDocuments::parse);

  /**
   * Encodes a transaction as SQL steps. The lambda is created in advance, because linking it on
   * first use would delay the report of a death.
   */
  private final Function<Transaction, List<SqlStep>> encoder;

  /**
   * Guards the database session and the fields after it, which the background thread and the report
   * of a death share.
   */
  private final ReentrantLock sessionLock = new ReentrantLock();

  private final StoreSession session;
  private PreparedDeath<SqlStep> prepared;
  private @Nullable ChangeFeed feed;
  private boolean hasHadPlan;
  private WarmUp<SqlStep> warmUp;

  private volatile boolean closed;
  private volatile String explanation = "";

  public PostgresDeathReporter(Database database, String cluster, String node) {
    this.options =
        SessionOptions.ofCompanion(database.withDefaults(() -> properties), cluster, node);
    this.session = new StoreSession(options, bodies);
    this.encoder = steps -> SqlStep.of(steps, bodies, Map.of());
    this.prepared = PreparedDeath.of(node, encoder);
    this.warmUp = new WarmUp<>(node, encoder);
  }

  /** Converts properties of the JDBC driver into settings that the node sends to its companion. */
  public static Map<String, String> settings(Map<String, String> properties) {
    // Sort the password last. The companion applies the settings one by one, and must not send the
    // password before it has the settings for TLS.
    Map<String, String> settings =
        new TreeMap<>(
            Comparator.comparing((String name) -> name.equals(PROPERTY + "password"))
                .thenComparing(Comparator.naturalOrder()));
    properties.forEach((name, value) -> settings.put(PROPERTY + name, value));
    return settings;
  }

  @Override
  public void set(String name, String value) {
    if (name.startsWith(PROPERTY)) {
      properties.put(name.substring(PROPERTY.length()), value);
    }
  }

  @Override
  public void open(Log log) {
    Obstacles obstacles = new Obstacles(log);
    options.threads().start("companion", () -> stayReady(obstacles));
  }

  private void stayReady(Obstacles obstacles) {
    Backoff retries = new Backoff(RETRY, options.pollInterval());
    long workedNanos = System.nanoTime();
    boolean warm = false;
    while (true) {
      Duration pause;
      sessionLock.lock();
      try {
        if (closed) {
          return;
        }
        pause = prepare();
        obstacles.set("");
        retries.reset();
        workedNanos = System.nanoTime();
        if (!warm && warmUp.isDone()) {
          warm = true;
          obstacles.ready(options.database().toString());
        }
      } catch (SQLException | RuntimeException | LinkageError e) {
        session.disconnect();
        pause = retries.next();
        if (System.nanoTime() - workedNanos > CONNECT_TIMEOUT.toNanos()) {
          obstacles.set(describe(e));
        }
      } finally {
        sessionLock.unlock();
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  /**
   * Does one round of preparation, so that the JVM's death can be reported quickly. It reads
   * changes of the stored failover plan, which says which nodes take over this node's services. The
   * early rounds also rehearse the reporting code, so that the JIT compiles it.
   *
   * @return how long to wait before the next round
   */
  private Duration prepare() throws SQLException {
    if (!Objects.equals(
        properties.get("user"), options.database().provenProperties().get("user"))) {
      // The database user has changed. Reconnect, because the former user may be dropped soon.
      session.disconnect();
    }
    if (!session.isConnected() || warmUp.isDone() || warmUp.wantsRead()) {
      follow();
      session.keepAlive();
      session.probe();
    }
    if (prepared.plannedFor() != null && !hasHadPlan) {
      hasHadPlan = true;
      warmUp = new WarmUp<>(options.node(), encoder);
    } else if (warmUp.isDone()) {
      return options.pollInterval();
    }
    if (warmUp.wantsRead()) {
      warmUp.take(session.read(Selection.of(warmUp.keys())).byKey());
    }
    if (!warmUp.hasBegun()) {
      session.rehearse(
          DocumentKey.lease(options.node()), LeaseDocument.ofNobody(options.timeout()));
    }
    carryOut(warmUp.pass(prepared), new DeathReport.Done<>("")); // Links its switch.
    return WarmUp.PAUSE;
  }

  private void follow() throws SQLException {
    if (session.isConnected() && feed != null) {
      feed.poll(session);
      return;
    }
    prepared = PreparedDeath.of(options.node(), encoder);
    session.attach();
    feed = new ChangeFeed(Long.MIN_VALUE, this::changed);
    feed.follow(Selection.of(prepared.keys()), session);
  }

  private void changed(DocumentKey key, @Nullable Stored stored) {
    // Free the cached version of the changed document before encoding the new version. The document
    // may be the failover plan, which says which nodes take over this node's services. The
    // companion's small heap may not hold two encoded plans.
    prepared = prepared.with(key, null);
    // The failover plan holds the orders for the nodes that take over this node's services. When
    // the JVM dies, the companion copies these orders into the store. Ignore a plan with fields
    // from a later version of Pacekeeper, because the copies would lack those fields.
    if (key.kind() != DocumentKey.Kind.PLAN
        || bodies.unknownFields(key).equals(UnknownFields.NONE)) {
      prepared = prepared.with(key, stored);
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
    closed = true;
    sessionLock.lock();
    try {
      DeathCertificate certificate =
          new DeathCertificate(options.node(), incarnation, host, explanation);
      DeathReport<SqlStep> report =
          new DeathReport<>(certificate, encoder, System.nanoTime(), giveUpAtNanos);
      DeathReport.Step<SqlStep> step = first ? beginWithPlan(report) : report.begin();
      while (!(step instanceof DeathReport.Done<SqlStep> done)) {
        step = carryOut(report, step);
      }
      return done.result();
    } finally {
      sessionLock.unlock();
    }
  }

  private DeathReport.Step<SqlStep> beginWithPlan(DeathReport<SqlStep> report) {
    try {
      follow();
      return report.begin(prepared, Instant.now());
    } catch (SQLException | RuntimeException e) {
      session.disconnect();
      return report.begin();
    }
  }

  private DeathReport.Step<SqlStep> carryOut(
      DeathReport<SqlStep> report, DeathReport.Step<SqlStep> step) {
    try {
      return switch (step) {
        case DeathReport.Read<SqlStep> read -> {
          LockSupport.parkNanos(read.afterNanos());
          if (!session.isConnected()) {
            session.attach();
          }
          yield report.read(session.read(Selection.of(read.keys())).byKey(), Instant.now());
        }
        case DeathReport.Send<SqlStep> send -> send(report, send.operations());
        case DeathReport.Done<SqlStep> done -> done;
      };
    } catch (SQLException e) {
      session.disconnect();
      LockSupport.parkNanos(RETRY.toNanos());
      return report.failed(describe(e), SqlErrors.needsRepair(e), System.nanoTime());
    } catch (RuntimeException e) {
      return report.failed(describe(e), true, System.nanoTime());
    }
  }

  private DeathReport.Step<SqlStep> send(DeathReport<SqlStep> report, List<SqlStep> steps)
      throws SQLException {
    StoreSession.Applied applied = session.apply(steps);
    DocumentKey conflict = applied.conflict();
    if (conflict != null) {
      return report.failed(conflict + " keeps changing", false, System.nanoTime());
    }
    session.announce(steps);
    // End the dead JVM's open transactions to free their locks. PostgreSQL would otherwise keep
    // executing a running statement, although its client is dead.
    session.evictIncarnations(applied.written());
    return report.committed(System.nanoTime());
  }

  private String describe(Throwable e) {
    return "it has no connection to "
        + options.database()
        + ": "
        + (e instanceof SQLException failure
            ? SqlErrors.describe(failure)
            : Throwables.getRootCause(e));
  }

  /**
   * Closes the database connection. The companion stays registered as a client of the store until
   * that registration expires, which does no harm. Removing the registration now would delay the
   * transactions that move the dead node's services.
   */
  @Override
  public void close() {
    closed = true;
    if (sessionLock.tryLock()) {
      try {
        session.disconnect();
      } finally {
        sessionLock.unlock();
      }
    }
  }
}
