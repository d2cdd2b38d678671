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
   * Ends the activation now, because its start or promotion was interrupted. This also starts the
   * countdown of {@link Activation#stopTimeLeft}.
   *
   * @return how long the caller should wait for the {@code CompletionStage} of the start or
   *     promotion. If the stage is still incomplete then, the caller calls the stop or demote
   *     method
   */
  Duration endEarly();

  /** Returns whether the JVM is being halted, so that no method of the application may begin. */
  boolean isHalting();
}
