package io.pacekeeper.runtime;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Moment;

/** A clock with monotonic time, for durations and leases, and wall-clock time, for people. */
@ToolApi
public interface Clock {
  /** Returns the current time. */
  Moment now();

  /**
   * Returns the monotonic time alone. Avoid allocations here: the guard calls this method even in a
   * full heap.
   */
  default long nanoTime() {
    return now().nanos();
  }

  /** Returns whether the monotonic time can stand still while the JVM is paused. */
  default boolean skipsPauses() {
    return false;
  }

  /** Returns the system clock. */
  static Clock system() {
    return SystemClock.INSTANCE;
  }
}
