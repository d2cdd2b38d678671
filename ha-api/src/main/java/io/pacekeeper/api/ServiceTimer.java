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
 * <p>The timer ends with its activation. The stop or demote method can still use the timer. Once
 * that method has finished, including any {@code CompletionStage} that it returned, the node
 * cancels the tasks that have not begun. The node waits for the running tasks, and interrupts them
 * after half of the {@linkplain Activation#stopTimeLeft stop's remaining time}. <b>A task that is
 * still running when the stop times out halts the JVM.</b>
 *
 * <p>A task may itself be waiting for the stop. The node does not wait for such a task, because
 * that would be a deadlock. The service therefore counts as stopped while the task is alive, so the
 * task must do no more work when it wakes up. This applies to a task that is blocked:
 *
 * <ul>
 *   <li>in {@code System.exit},
 *   <li>on the result of {@link HaNode#leave} or {@link HaNode#whenClosed}, or
 *   <li>in {@code applyAndWait} of a {@link HaNode#admin} change that needs the stop.
 * </ul>
 */
public interface ServiceTimer {
  /** Returns the time of the node's wall clock. */
  Instant now();

  /** Returns the node's monotonic time, like {@link System#nanoTime}. */
  long nanoTime();

  /**
   * Runs a task after a delay, unless the activation has ended by then. The task occupies a thread
   * only while it runs, and never waits for another task.
   *
   * <p>If the task throws and was not cancelled, the node logs the exception. A second later it
   * {@linkplain Activation#failed fails the service}, unless the task has scheduled another one
   * that is not cancelled, belongs to a job, or somebody has asked its future for the result.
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
