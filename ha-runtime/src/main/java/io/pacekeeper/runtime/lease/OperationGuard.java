package io.pacekeeper.runtime.lease;

/** The limits of the lease, as the threads that call the application's code see them. */
public interface OperationGuard extends HaltGuard {
  /**
   * Waits briefly for the guard in the other process, if it is required. Returns whether resources
   * may start.
   */
  boolean awaitOuterGuard() throws InterruptedException;

  /** Returns whether a start or a monitor may begin. */
  default boolean mayBegin() {
    return beginNanos() > 0;
  }

  /**
   * Returns for how long they may begin if the lease is not renewed. Zero or negative if they may
   * not.
   */
  long beginNanos();

  /** Returns whether the JVM should already have been halted, so that nothing may begin. */
  boolean isOver();

  /**
   * Returns how long resources may stay active if the lease is not renewed. Zero or negative if
   * they may not.
   */
  long remainingNanos();
}
