package io.pacekeeper.runtime.lease;

import org.jspecify.annotations.Nullable;

/**
 * The deadline of a node's {@link ExitTimer}. It follows the lease until a halt is requested. From
 * then on it only moves earlier, so that no renewal saves a JVM whose halt hangs. The deadline is
 * also kept without a timer, because a node may get one later.
 */
final class TimerDeadline {
  /** Stands for no deadline. */
  static final long NEVER = Long.MAX_VALUE;

  // Guarded by this.
  private @Nullable ExitTimer timer;
  private long atNanos = NEVER;
  private boolean halting;
  private boolean closed;

  /** Gives the timer the current deadline and all later ones, and closes it in the end. */
  synchronized void use(ExitTimer opened) {
    if (closed) {
      opened.close();
    } else {
      timer = opened;
      pass();
    }
  }

  synchronized void moveTo(long nanos) {
    if (halting ? nanos < atNanos : nanos != atNanos) {
      atNanos = nanos;
      pass();
    }
  }

  /** Makes the timer end the JVM by this time, whatever happens afterwards. */
  synchronized void haltBy(long nanos) {
    halting = true;
    moveTo(nanos);
  }

  private void pass() {
    if (timer != null && atNanos == NEVER) {
      timer.cancel();
    } else if (timer != null) {
      timer.endAt(atNanos);
    }
  }

  synchronized void close() {
    closed = true;
    if (timer != null) {
      timer.close();
      timer = null;
    }
  }
}
