package io.pacekeeper.runtime.lease;

import io.pacekeeper.core.controller.Effect;

/**
 * Halts the JVM if resources are still active shortly before the node's lease expires. The watchdog
 * works independently of the node's event loop, which may be stuck.
 */
public interface Watchdog {
  /** The exit status of a JVM that was halted so that no resource is active on two nodes. */
  int HALT_STATUS = 79;

  /**
   * Replaces the deadlines at which the watchdog halts the JVM. Only the node's event loop calls
   * this method.
   */
  void set(Effect.WatchdogDeadlines deadlines);

  /**
   * Halts the JVM immediately, without shutdown hooks. The halt runs on another thread, so this
   * method returns, and the caller must not start anything afterwards.
   */
  void halt(String reason);

  /**
   * Halts the JVM like {@link #halt(String)}. A watchdog may override this method to add details
   * about the resource that caused the halt.
   */
  default void halt(Effect.Halt halt) {
    halt(halt.reason());
  }
}
