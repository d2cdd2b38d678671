package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import java.time.Duration;

/**
 * Internal methods of an {@link Activation}, which the node needs to interrupt a start or promotion
 * whose method has returned a {@code CompletionStage}.
 */
public interface StageHost {
  /**
   * The longest wait for an interrupted start's stage before the node calls the stop method early.
   */
  Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Returns whether the node has interrupted the operation, even if the application's method has
   * swallowed the interrupt.
   */
  boolean wasInterrupted();

  /**
   * Ends the activation ahead of the regular stop. From now on, {@link Activation#stopTimeLeft} has
   * a value.
   *
   * @return how long to wait for the stage before the stop is called early
   */
  Duration endEarly();

  /** Returns whether the JVM is being halted, so that no method of the application may begin. */
  boolean isHalting();
}
