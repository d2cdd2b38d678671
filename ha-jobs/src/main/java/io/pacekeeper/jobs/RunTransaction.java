package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ServiceTimer;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

  /** The connections that {@link #complete} got, even if it has not returned. */
  private final Set<Connection> given = ConcurrentHashMap.newKeySet();

  private volatile boolean interrupted;
  private volatile boolean cameTooLate;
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

  void complete(Connection transaction) {
    // In this order, so that an interrupt either finds the connection or is seen here.
    given.add(transaction);
    if (interrupted) {
      cameTooLate = true;
      throw refuse(transaction, "was interrupted", "");
    }
    Checkpoints shared = job.checkpoints().in(transaction);
    // The read takes the lock. Look afterwards: an end from then on waits for this transaction.
    if (!over && new Completion(dueTime).isIn(shared.all())) {
      throw refuse(
          transaction,
          "is complete already",
          connection == null ? "" : ": complete a run once, which in Spring the starter does");
    }
    if (over) {
      throw refuse(transaction, "has ended", "");
    }
    shared.save(new Completion(dueTime).toCheckpoints());
    connection = transaction;
  }

  private CheckpointRefusedException refuse(Connection transaction, String state, String advice) {
    JobHost.of(job).transactions().fail(transaction);
    return new CheckpointRefusedException(
        CheckpointRefusedException.Reason.ENDED,
        "the run of %s for %s %s, so this transaction cannot commit%s"
            .formatted(job.resource(), dueTime, state, advice));
  }

  /**
   * Makes the transaction unable to commit, and only then lets the run see its interrupt. Otherwise
   * the run could answer by committing a part of its work. Both happen on another thread, because
   * closing a TLS connection can block.
   */
  void abortAndThen(Runnable tellTheRun) {
    interrupted = true;
    ServiceTimer timer = ActivationTimer.ofNode(job);
    Runnable abort =
        () -> {
          try {
            given.forEach(this::abort);
          } finally {
            tellTheRun.run();
          }
        };
    var _ = timer.schedule(Duration.ZERO, job.withLogContext(abort));
    // The server notices a closed connection only after its statement, and keeps the locks so long.
    var _ = timer.schedule(JobMachine.STOP_MARGIN, this::end);
  }

  private void abort(Connection transaction) {
    try {
      if (!over && !transaction.isClosed()) {
        transaction.abort(Runnable::run);
        LOG.warn("job={} has closed the connection of its interrupted run", job.resource());
      }
    } catch (SQLException | RuntimeException e) {
      LOG.warn("job={} could not close the connection of its interrupted run", job.resource(), e);
      end(); // Then the server has to end the transaction.
    }
  }

  /** Returns the connection that {@link #complete} got. */
  Connection connection() {
    Connection completing = connection;
    if (completing == null || over) {
      throw new IllegalStateException(
          "job %s has exactlyOnce, so it keeps its checkpoints in a transaction: use them within the run and after run.complete(connection)"
              .formatted(job.resource()));
    }
    return completing;
  }

  /** Returns whether the run has got as far as its transaction. */
  boolean hasBegun() {
    return connection != null || cameTooLate;
  }

  private synchronized void end() {
    if (!over) {
      settle(null);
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

  /**
   * Ends the transaction, and asks the database for its result. A commit that throws may have
   * happened, and one that returns may be a rollback.
   */
  synchronized Result settle(@Nullable Throwable thrown) {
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
