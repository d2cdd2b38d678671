package io.pacekeeper.runtime.lease;

import io.pacekeeper.api.Operation;

/** The limits of the lease, as the threads that call the application's code see them. */
public interface OperationWatchdog extends Watchdog {
  /**
   * Waits briefly for the watchdog in the other process, if it is required. Returns whether
   * resources may start.
   */
  boolean awaitOuterWatchdog() throws InterruptedException;

  /**
   * The same for the run of a job, which also waits for a watchdog that works but is not required.
   */
  default boolean awaitOuterWatchdogForRun() throws InterruptedException {
    return awaitOuterWatchdog();
  }

  /** Returns whether a start, a promotion or a fencing call may begin. */
  default boolean mayBegin() {
    return beginNanos() > 0;
  }

  /**
   * Returns for how long they may begin if the lease is not renewed. Zero or negative if they may
   * not.
   */
  long beginNanos();

  /**
   * Returns how long it is until the node stops its resources, unless the store or its peers extend
   * its lease. Monitors may begin until then. The default fits a node without peers.
   */
  default long stopNanos() {
    return beginNanos();
  }

  /** Returns whether an operation may begin. Promises only keep active what is active. */
  default boolean allows(Operation operation) {
    return switch (operation) {
      case STOP, DEMOTE -> true;
      case MONITOR -> stopNanos() > 0;
      default -> mayBegin();
    };
  }

  /** Returns whether the JVM should already have been halted, so that nothing may begin. */
  boolean isOver();

  /**
   * Returns how long resources may stay active if the lease is not renewed. Zero or negative if
   * they may not.
   */
  long remainingNanos();

  /** Returns the time until the halt, which a grace puts off. Zero or negative if it is due. */
  default long haltNanos() {
    return remainingNanos();
  }
}
