package io.pacekeeper.postgresql.companion;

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
 * Reports deaths to PostgreSQL. The plan is read and encoded in advance. Renewals have no hints, so
 * a report takes one read for the version of the lease, and one transaction.
 */
public final class PostgresDeathReporter implements DeathReporter {

  private static final Duration RETRY = Duration.ofMillis(200);

  /** A restart of the server takes less time, and is not worth a change of the node's status. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final String PROPERTY = "property.";

  private final Map<String, String> properties = new ConcurrentHashMap<>();
  private final SessionOptions options;
  private final Bodies bodies = new Bodies(SmallDocuments.MAX_BYTES, SmallDocuments::parse);

  /** Created in advance, because linking a lambda takes time. */
  private final Function<Transaction, List<SqlStep>> encoder;

  /** Guards the session and the fields after it. */
  private final ReentrantLock inUse = new ReentrantLock();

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

  /** Returns the settings of a companion that stand for these properties of the driver. */
  public static Map<String, String> settings(Map<String, String> properties) {
    // The password comes last, so that it is not used before the settings of TLS.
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
      inUse.lock();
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
        inUse.unlock();
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  /**
   * Follows the plan, rehearses once more if that is needed, and returns the time until the next
   * call.
   */
  private Duration prepare() throws SQLException {
    if (!Objects.equals(
        properties.get("user"), options.database().provenProperties().get("user"))) {
      session.disconnect(); // The former login may be dropped soon.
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
    warmUp.pass(prepared);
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
    prepared = prepared.with(key, null); // The heap may not hold two encoded plans.
    // What a later version has added to a plan would be missing in the orders.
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
    inUse.lock();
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
      inUse.unlock();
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
      if (step instanceof DeathReport.Read<SqlStep> read) {
        LockSupport.parkNanos(read.afterNanos());
        if (!session.isConnected()) {
          session.attach();
        }
        return report.read(session.read(Selection.of(read.keys())).byKey(), Instant.now());
      }
      List<SqlStep> steps = ((DeathReport.Send<SqlStep>) step).operations();
      StoreSession.Applied applied = session.apply(steps);
      DocumentKey conflict = applied.conflict();
      if (conflict != null) {
        return report.failed(conflict + " keeps changing", false, System.nanoTime());
      }
      session.announce(steps);
      // The server goes on with a statement of a dead client, and keeps its locks.
      session.evictIncarnations(applied.written());
      return report.committed(System.nanoTime());
    } catch (SQLException e) {
      session.disconnect();
      LockSupport.parkNanos(RETRY.toNanos());
      return report.failed(describe(e), SqlErrors.needsRepair(e), System.nanoTime());
    } catch (RuntimeException e) {
      return report.failed(describe(e), true, System.nanoTime());
    }
  }

  private String describe(Throwable e) {
    return "it has no connection to "
        + options.database()
        + ": "
        + (e instanceof SQLException failure ? SqlErrors.describe(failure) : e.toString());
  }

  /** The session owns no document, and expires. To end it would delay the failover's commits. */
  @Override
  public void close() {
    closed = true;
    if (inUse.tryLock()) {
      try {
        session.disconnect();
      } finally {
        inUse.unlock();
      }
    }
  }
}
