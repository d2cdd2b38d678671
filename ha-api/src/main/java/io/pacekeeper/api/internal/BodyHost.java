package io.pacekeeper.api.internal;

import io.pacekeeper.api.Resource;

/** What an activation does for the body of a {@link Resource#whileRunning}. */
public interface BodyHost {
  /**
   * Sets the action that runs whenever {@code isValid} or {@code requireValid} is about to tell its
   * caller that the stop was ordered. The action runs on the caller's thread.
   */
  void whenEndIsTold(Runnable action);

  /** Warns that the body has outlasted the time for its clean-up, and was interrupted. */
  void cleanUpWasInterrupted();

  /** Warns that the body has thrown while it stopped, so that its last writes may be lost. */
  void threwWhileStopping(Throwable thrown);
}
