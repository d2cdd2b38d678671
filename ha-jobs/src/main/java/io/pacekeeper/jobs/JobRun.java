package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import java.sql.Connection;
import java.time.Instant;
import java.util.concurrent.CancellationException;

/** One run of a job. Thread-safe. Later versions may add methods. */
public interface JobRun {
  /**
   * Returns the time for which this run is scheduled. It is the same in each attempt. Due times do
   * not always arrive in order, because {@code pk job run --due} repeats old ones. So do not skip
   * work just because a later due time is done.
   *
   * <p>Once a job has called this method, Pacekeeper assumes that each run handles only its own
   * period, such as one day. Failed due times then stay open even after a later run has succeeded.
   * The call has no such effect on a job with {@link Job#makesUpForEarlier}, a fixed delay, or a
   * {@link Job#catchUp} of 0.
   */
  Instant dueTime();

  /** Returns 1 for the first attempt, and one more for each retry or repetition. */
  int attempt();

  /**
   * Returns the {@linkplain Activation#fencingToken fencing token}, which grows whenever the job
   * starts on a node.
   */
  long fencingToken();

  /**
   * Returns whether this run should end now, because the job is stopping or the run has exceeded
   * its {@linkplain Job#timeout timeout}.
   *
   * <p>This getter has a side effect. Once it has returned true while the job is stopping,
   * Pacekeeper assumes that the run has skipped some work. The run then does not count as a
   * success, even if it returns normally. So call this method before each step of the work, but not
   * after the last one.
   *
   * <p>With {@link Job#exactlyOnce}, only the commit decides whether a run succeeds.
   */
  boolean isAskedToEnd();

  /**
   * Gives up if this run {@linkplain #isAskedToEnd is asked to end}.
   *
   * @throws CancellationException if the run is asked to end. The exception is unchecked, so Spring
   *     rolls back each transaction that it passes through
   */
  default void throwIfAskedToEnd() {
    if (isAskedToEnd()) {
      throw new CancellationException("the run was asked to end");
    }
  }

  /**
   * Returns the activation of this run. It is valid until the run ends or is interrupted, so it
   * stays valid while a deployment waits for the run.
   *
   * <p>The activation's checkpoints can hold 9 keys and 2 KB of your data. No key may begin with
   * {@code job.}. A save waits if the job exceeds the rate limit for saves. That limit also counts
   * the two saves that Pacekeeper itself makes for each run. During the run's grace period, a save
   * waits until the store is reachable again.
   */
  Activation activation();

  /**
   * Records the completion of this run in the current transaction of a connection. The run succeeds
   * if and only if that transaction commits before the run returns. After this call, the run's
   * checkpoints are part of the transaction, too.
   *
   * <p>To end the run early, throw before you commit, because a commit marks the due time as done.
   *
   * <p>Call it once, before the work. If the transaction hangs after this call, the node that takes
   * over the job can end it.
   *
   * <p>Do not share the connection with other work. The node closes it before it interrupts the
   * run, so that the run cannot commit a part of its work.
   *
   * @throws io.pacekeeper.api.CheckpointRefusedException if the run was interrupted, the job has
   *     moved, an earlier attempt has committed, or the cluster is not stored in that database.
   *     Roll the transaction back
   * @throws IllegalStateException if the job does not have {@link Job#exactlyOnce}
   */
  default void complete(Connection transaction) {
    throw new IllegalStateException(
        "only a job with exactlyOnce completes in a transaction: set that");
  }

  /**
   * Registers an action that cancels work which ignores an interrupt, such as {@code
   * statement::cancel}. The action is called once, on another thread, when the run is interrupted.
   * It is also called if the run was interrupted before this call. Neither the run nor the node
   * waits for that thread.
   *
   * <p>If several actions are registered, the newest is called first.
   *
   * @return the registration; close it when the work has ended
   */
  default Registration onCancel(Cancellation action) {
    return () -> {};
  }

  /** Cancels work of a run. */
  @FunctionalInterface
  interface Cancellation {
    /** Makes the work end soon. An exception is logged. */
    void cancel() throws Exception;
  }

  /** A registered {@link Cancellation}. */
  @FunctionalInterface
  interface Registration extends AutoCloseable {
    /** Ends the registration, and does not wait for a call that has begun. */
    @Override
    void close();
  }
}
