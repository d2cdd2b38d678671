package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.engine.Completion;
import io.pacekeeper.jobs.engine.JobMachine;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database transaction that commits both the work of a {@link Job#exactlyOnce} run and the
 * record of its completion.
 *
 * <p>If a run commits while its node cannot reach the store, the job does not learn of the commit,
 * and tries the run again. {@link #complete} then finds the record, and refuses the new attempt
 * before it does any work. The run counts as successful.
 */
final class RunTransaction {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  /** Shorter than what a stop leaves a run after its interrupt. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(3);

  private static final int MAX_CAUSES = 20;

  /**
   * The SQL states of a broken connection, of one that the server has ended, and of a rollback in
   * favour of another transaction.
   */
  private static final String OBSTACLES = "08...|57P0[1235]|25P0[34]|40001|40P01";

  private final Activation job;
  private final Instant dueTime;
  private final Queue<JobRun.Registration> watches = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Connection connection;
  private volatile boolean over;
  private volatile @Nullable HaException refusedCall;

  /** What the database says of a run that has ended. */
  enum Result {
    COMMITTED,
    /** The transaction has committed, but Spring advice then tried to call the method again. */
    COMMITTED_IN_PART,
    FAILED,
    /**
     * The database has refused or aborted the transaction, for example after a deadlock or a lost
     * connection. That is not the run's fault, so the job tries again after {@code retryDelay}
     * without using up one of its {@code retries}.
     *
     * <p>Pacekeeper's own interrupt can abort a transaction too. So the run gets no such free retry
     * if it gave up because the job is stopping, or if it exceeded its timeout after {@link
     * RunTransaction#complete} had returned.
     */
    OBSTRUCTED,
    UNKNOWN
  }

  RunTransaction(Activation job, Instant dueTime) {
    this.job = job;
    this.dueTime = dueTime;
  }

  void complete(RunActivation run, Connection transaction) {
    // An interrupt cancels the current statement, which normally makes the transaction fail. With
    // the driver's autosave option, the transaction could still commit, without that statement's
    // work. So an interrupt closes such a connection instead.
    watches.add(run.watchStatements(() -> abortIfLenient(transaction), () -> abort(transaction)));
    Checkpoints shared = job.checkpoints().in(transaction);
    // The read takes the lock. Look afterwards: an end from then on waits for this transaction.
    boolean done = !over && new Completion(dueTime).isIn(shared.all());
    if (done || over) {
      fail(transaction);
      throw new CheckpointRefusedException(
          CheckpointRefusedException.Reason.ENDED,
          "the run of %s for %s %s, so this transaction cannot commit%s"
              .formatted(
                  job.resource(),
                  dueTime,
                  done ? "is complete already" : "has ended",
                  done && connection != null
                      ? ": complete a run once, which in Spring the starter does"
                      : ""));
    }
    shared.save(new Completion(dueTime).toCheckpoints());
    connection = transaction;
  }

  /** The run's own action may end a statement that began after the watch had looked. */
  void beforeOwnCancel() throws SQLException {
    Connection given = connection;
    if (given != null && !over) {
      abortIfLenient(given);
    }
  }

  /** Otherwise the run could commit without a statement that its own action has cancelled. */
  private void abortIfLenient(Connection transaction) throws SQLException {
    if (JobHost.of(job).transactions().survivesErrors(transaction)) {
      abort(transaction);
    }
  }

  /** The end of the server's process does not reach a client whose connection was dropped. */
  private void abort(Connection transaction) throws SQLException {
    if (!transaction.isClosed()) {
      transaction.abort(Runnable::run);
      LOG.warn("job={} has closed the connection of its interrupted run", job.resource());
    }
  }

  private void fail(Connection transaction) {
    JobHost.of(job).transactions().fail(transaction);
  }

  /** Returns the connection that {@link #complete} got. */
  Connection connection() {
    Connection given = connection;
    if (given == null || over) {
      throw new IllegalStateException(
          "job %s has exactlyOnce, so it keeps its checkpoints in a transaction: use them within the run and after run.complete(connection)"
              .formatted(job.resource()));
    }
    return given;
  }

  boolean hasBegun() {
    return connection != null;
  }

  /** Bounds how long a run that ignores its interrupt keeps its locks. */
  void interrupted() {
    var _ = ActivationTimer.ofNode(job).schedule(JobMachine.STOP_MARGIN, this::end);
  }

  private synchronized void end() {
    if (!over) {
      ask(null);
    }
  }

  /**
   * Returns the exception for a call of the job's method after the commit, and keeps that exception
   * so that the run fails with it.
   */
  HaException refuseFurtherCall() {
    HaException refusal =
        new HaException(
            "its advice has called it again after the commit, but with exactlyOnce only the first call can commit: loop inside the method");
    refusedCall = refusal;
    return refusal;
  }

  @Nullable HaException refusedCall() {
    return refusedCall;
  }

  /** The run has ended. */
  Result settle(@Nullable Throwable thrown) {
    watches.forEach(JobRun.Registration::close);
    return ask(thrown);
  }

  /**
   * Asks the database, because a commit that throws may have happened, and one that returns may be
   * a rollback.
   */
  private synchronized Result ask(@Nullable Throwable thrown) {
    over = true;
    Duration left = job.untilForcedStop();
    Optional<Map<String, String>> committed =
        JobHost.of(job)
            .transactions()
            .settle(left.compareTo(SETTLE_TIMEOUT) < 0 ? left : SETTLE_TIMEOUT);
    if (committed.isEmpty()) {
      // A run that was refused its completion cannot have committed it.
      boolean refused =
          connection == null
              && thrown instanceof CheckpointRefusedException refusal
              && refusal.reason() == CheckpointRefusedException.Reason.UNAVAILABLE;
      return refused ? Result.OBSTRUCTED : Result.UNKNOWN;
    } else if (new Completion(dueTime).isIn(committed.get())) {
      return Result.COMMITTED;
    }
    return isObstacle(thrown) ? Result.OBSTRUCTED : Result.FAILED;
  }

  private boolean isObstacle(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
      if (connection == null
          && (cause instanceof SQLException || cause instanceof CheckpointRefusedException)) {
        return true;
      } else if (cause instanceof SQLException failure
          && String.valueOf(failure.getSQLState()).matches(OBSTACLES)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the failure of a run that has returned with this result. */
  HaException failure(Result result) {
    if (connection == null) {
      return new HaException(
          "it has exactlyOnce, and returned without run.complete(connection): call that in its transaction");
    }
    return new HaException(
        result == Result.UNKNOWN
            ? "the store has not said whether its transaction was committed"
            : "it returned, but its transaction was not committed");
  }
}
