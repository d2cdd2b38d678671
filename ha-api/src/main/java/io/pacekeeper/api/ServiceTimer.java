package io.pacekeeper.api;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/**
 * The clock and the threads of a node, for services that work at certain times. In a test cluster
 * they follow the time of the test. Thread-safe.
 *
 * <p>The stop of a service does not cancel its tasks: cancel them in the stop, or let each task
 * check {@link Activation#isValid} first. After the stop, the node waits for the tasks that are
 * running, for at most half of the {@linkplain Activation#stopTimeLeft stop's remaining time}. Then
 * the node warns, and the service may start elsewhere.
 */
public interface ServiceTimer {
  /** Returns the time of the node's wall clock. */
  Instant now();

  /** Returns the node's monotonic time, like {@link System#nanoTime}. */
  long nanoTime();

  /**
   * Runs a task after a delay, unless the node has left by then. The task occupies a thread only
   * while it runs, and never waits for another task. An exception of the task is not logged: only
   * the returned future has it.
   *
   * @return a future that can cancel or interrupt the task, and holds any exception that the task
   *     threw
   */
  Future<?> schedule(Duration delay, Runnable task);

  /**
   * Waits until a stage has completed, normally or not. Returns false if the timeout passes first.
   *
   * @throws InterruptedException if the calling thread is interrupted
   */
  boolean await(CompletionStage<?> stage, Duration timeout) throws InterruptedException;

  /**
   * Waits for this long.
   *
   * @throws InterruptedException if the calling thread is interrupted
   */
  default void pause(Duration time) throws InterruptedException {
    await(new CompletableFuture<Boolean>(), time);
  }
}
