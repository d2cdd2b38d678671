package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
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
}
