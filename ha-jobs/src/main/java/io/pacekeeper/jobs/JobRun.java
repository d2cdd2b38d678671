package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import java.sql.Connection;
import java.time.Instant;
import java.util.concurrent.CancellationException;

/** One run of a job. Thread-safe. Later versions may add methods. */
public interface JobRun {
  /**
   * Returns the time that this run is for. It is the same in each attempt, and later than that of
   * all earlier runs.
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
   * Returns whether the cluster waits for the end of this run. To give up then, throw any
   * exception: a run that returns has succeeded.
   */
  boolean isAskedToEnd();

  /**
   * Gives up if this run {@linkplain #isAskedToEnd is asked to end}.
   *
   * @throws CancellationException if so. It is unchecked, so Spring rolls back each transaction
   *     that it leaves
   */
  default void throwIfAskedToEnd() {
    if (isAskedToEnd()) {
      throw new CancellationException("the run was asked to end");
    }
  }

  /**
   * Returns the permission of this run. It is valid until the run ends or is interrupted, so also
   * while a deployment waits for it.
   */
  Activation activation();

  /**
   * Makes the end of this run part of the current transaction of a connection: the run succeeds
   * exactly if that commits before the run returns. From now on the run's checkpoints are part of
   * it, too.
   *
   * <p>Call it once, before the work. If the transaction hangs after that, a successor can end it.
   *
   * @throws io.pacekeeper.api.CheckpointRefusedException if the job has moved, an earlier attempt
   *     has committed, or the cluster is not stored in that database. Roll the transaction back
   * @throws IllegalStateException if the job does not have {@link Job#exactlyOnce}
   */
  default void complete(Connection transaction) {
    throw new IllegalStateException(
        "only a job with exactlyOnce completes in a transaction: set that");
  }

  /**
   * Registers what cancels work that ignores an interrupt, such as {@code statement::cancel}. It is
   * called once, on another thread, when the run is interrupted or if it was already. Neither the
   * run nor the node waits for that thread.
   *
   * @return what to close when the work has ended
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
