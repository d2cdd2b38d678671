package io.pacekeeper.runtime.lease;

import io.pacekeeper.core.controller.Effect;

/**
 * Halts the JVM if resources are still active shortly before the node's lease expires. Works
 * independently of the loop.
 */
public interface HaltGuard {
  /** The exit status of a JVM that was halted so that no resource is active on two nodes. */
  int HALT_STATUS = 79;

  /** Sets the newest deadlines. Only the loop calls this method. */
  void set(Effect.Guard deadlines);

  /**
   * Halts the JVM immediately, on another thread, and returns. The caller must not start anything
   * afterwards.
   */
  void halt(String reason);

  /** The same, for a guard that can say more if it knows the resource. */
  default void halt(Effect.Halt halt) {
    halt(halt.reason());
  }
}
