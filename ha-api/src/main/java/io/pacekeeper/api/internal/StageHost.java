package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import java.time.Duration;

/** What an activation does for the start or promotion that grants it, if that returns a stage. */
public interface StageHost {
  /** How long an interrupted stage may go on before the node calls the stop early, at most. */
  Duration PATIENCE = Duration.ofSeconds(10);

  /** Returns whether the node has interrupted the operation. The method may have hidden that. */
  boolean wasInterrupted();

  /**
   * Ends the activation before its stop. From now on it has a {@link Activation#stopTimeLeft}.
   *
   * @return how long to wait for the stage before the stop is called early
   */
  Duration endEarly();

  /** Returns whether the JVM is being halted, so that no method of the application may begin. */
  boolean isHalting();
}
