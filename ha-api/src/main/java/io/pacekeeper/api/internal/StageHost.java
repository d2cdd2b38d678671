package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import java.time.Duration;

/**
 * Internal methods of an {@link Activation}, which the node needs to interrupt a start or promotion
 * whose method has returned a {@code CompletionStage}.
 */
public interface StageHost {
  /**
   * How long at most the node waits for the {@code CompletionStage} of an interrupted start. The
   * node then calls the stop method, to make the start give up.
   */
  Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Returns whether the node has interrupted the operation, even if the application's method has
   * swallowed the interrupt.
   */
  boolean wasInterrupted();

  /**
   * Ends the activation now, because its start or promotion was interrupted. From now on, {@link
   * Activation#stopTimeLeft} has a value.
   *
   * @return how long to wait for the method's {@code CompletionStage} before calling the stop
   *     method to make the interrupted method give up
   */
  Duration endEarly();

  /** Returns whether the JVM is being halted, so that no method of the application may begin. */
  boolean isHalting();
}
