package io.pacekeeper.postgresql.store;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.RollbackRecorder;
import io.pacekeeper.core.controller.engine.StoreFailoverCheck;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Sql;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.store.ClusterClient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a possible loss of commits before a node uses the store: runs a {@link
 * StoreFailoverCheck}, or marks a restore. Runs on the layer's thread.
 */
final class Losses {
  private static final BackgroundLog LOG = new BackgroundLog(Losses.class);

  /** What the schema's function {@code loss} says if only the timeline has changed. */
  private static final String NEW_TIMELINE = "a replica or a backup has become the primary";

  private static final String SERVER = "select pacekeeper.timeline() || pg_postmaster_start_time()";
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

  private final SessionOptions options;
  private final StoreSession session;
  private final Bodies bodies;
  private final RequestQueue queue;
  private final Consumer<Input.FromLayer> mailbox;

  private volatile Effect.LeaseHeld answer = new Effect.LeaseHeld(0, null);
  private volatile @Nullable String delay;
  private volatile boolean closed;
  private final AtomicLong checks = new AtomicLong();

  /** Whether the node has used the store since the last attach. */
  private boolean settled;

  /** The last commit seen. The new primary's commits count only after the check has ended. */
  private long lastSeen;

  /** The promotion checked last, and when that check began. The wait outlives a connection. */
  private String checked = "";

  private long attachedNanos;

  Losses(
      SessionOptions options,
      StoreSession session,
      Bodies bodies,
      RequestQueue queue,
      Consumer<Input.FromLayer> mailbox) {
    this.options = options;
    this.session = session;
    this.bodies = bodies;
    this.queue = queue;
    this.mailbox = mailbox;
  }

  /** Any thread may call it. */
  void take(Effect.LeaseHeld held) {
    answer = held;
    queue.wake();
  }

  /** Returns what a check waits for, or null. Any thread may call it. */
  @Nullable String delay() {
    return delay;
  }

  /** Returns whether a check has ever begun. Any thread may call it. */
  boolean hasChecked() {
    return checks.get() > 0;
  }

  /** Any thread may call it. The caller must then wake the queue. */
  void close() {
    closed = true;
  }

  /**
   * Blocks until the newly attached session may be used.
   *
   * @param loss why commits may be lost, or null
   */
  void settle(@Nullable String loss) throws SQLException {
    lastSeen = settled ? session.lastSeen() : lastSeen;
    settled = false;
    if (loss != null) {
      OptionalLong fork = session.fork();
      if (fork.isPresent()) {
        String found = fork.getAsLong() + " " + session.query(SERVER, row -> row.getString(1));
        attachedNanos = found.equals(checked) ? attachedNanos : System.nanoTime();
        checked = found;
        try {
          check(new StoreFailoverCheck(options.node(), fork.getAsLong(), lastSeen, holder()));
        } finally {
          delay = null;
        }
      } else if (!mark(loss, loss.equals(NEW_TIMELINE), Duration.ZERO)) {
        throw new SQLException(loss); // Another node was faster.
      }
    }
    settled = true;
  }

  /**
   * Marks a loss that is still open, and returns whether it did. A tool holds no lease, so it
   * cannot check a promotion, and takes it for a restore.
   */
  boolean markForTool() throws SQLException {
    for (int attempt = 0; attempt < ClusterClient.MAX_ATTEMPTS; attempt++) {
      String loss =
          session
              .query(Sql.call("failovers", options.cluster()), row -> row.getString("loss"))
              .get(0);
      if (loss == null) {
        return false;
      } else if (mark(loss, loss.equals(NEW_TIMELINE), Duration.ZERO)) {
        return true;
      }
    }
    throw new SQLException(
        "the restore could not be marked: other clients keep changing the cluster");
  }

  private @Nullable String holder() throws SQLException {
    long asked = System.nanoTime();
    mailbox.accept(new Input.LeaseAsked(checks.incrementAndGet()));
    while (answer.question() != checks.get()) {
      if (since(asked).compareTo(options.timeout()) > 0) {
        return null;
      }
      pause();
    }
    return answer.incarnation();
  }

  private void check(StoreFailoverCheck check) throws SQLException {
    while (true) {
      StoreFailoverCheck.Next next = check.next(read(), since(attachedNanos));
      if (next instanceof StoreFailoverCheck.Write write) {
        commit(write.transaction());
        if (delay != null) {
          LOG.warn(
              "cluster={} node={} waits, because {}", options.cluster(), options.node(), delay);
        }
      } else if (next instanceof StoreFailoverCheck.Wait wait) {
        delay = wait.reason();
        session.keepAlive();
        pause();
      } else if (next instanceof StoreFailoverCheck.RecordLoss mark
          ? mark(NEW_TIMELINE + ", and " + mark.reason(), true, since(attachedNanos))
          : resume()) {
        return;
      } else if (session.fork().isEmpty()) {
        Optional<Transaction> note = check.addWait(read(), since(attachedNanos));
        if (note.isPresent()) {
          commit(note.get());
        }
        return;
      }
    }
  }

  private Map<DocumentKey, Stored> read() throws SQLException {
    return session
        .read(
            new Selection(
                Set.of(Kind.TERM, Kind.LEASE), Set.of(Kind.MEMBER), Set.of(options.node())))
        .byKey();
  }

  private boolean resume() throws SQLException {
    boolean done = session.apply(List.of(SqlStep.RESUME)).conflict() == null;
    if (done) {
      LOG.info(
          "cluster={} {} has a new primary, which has every commit that a node has seen, so nothing has to stop; if the old one has crashed, repeat the commands of its last seconds",
          options.cluster(),
          options.database());
    }
    return done;
  }

  private boolean mark(String reason, boolean newTimeline, Duration waited) throws SQLException {
    List<Stored> all = session.read(Selection.of(new Effect.Interest("", true))).changed;
    String writer = options.isOfNode() ? options.node() : "pk";
    List<Transaction.Step> mark =
        RollbackRecorder.of(writer, all, newTimeline, waited, Instant.now());
    List<SqlStep> steps = new ArrayList<>(List.of(SqlStep.ACCEPT_LOSS));
    if (!mark.isEmpty()) {
      steps.addAll(SqlStep.of(new Transaction(mark), bodies, Map.of()));
    }
    boolean done = session.apply(steps).conflict() == null;
    if (done) {
      LOG.warn(
          "cluster={} {} may have lost commits, because {}: this counts as a restore",
          options.cluster(),
          options.database(),
          reason);
    }
    return done;
  }

  /** After a conflict the next read shows what has changed. */
  private void commit(Transaction transaction) throws SQLException {
    session.apply(SqlStep.of(transaction, bodies, Map.of()));
  }

  private void pause() throws SQLException {
    queue.next(LOOK_AGAIN.toNanos());
    if (closed) {
      throw new SQLException("the node has ended");
    }
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
