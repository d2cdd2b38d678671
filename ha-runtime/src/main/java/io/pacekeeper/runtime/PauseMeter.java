package io.pacekeeper.runtime;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pauses of the JVM in the gaps between the times at which the loop reads the clock. The
 * controller's timers cannot do that: they are up to a renewal interval apart, and would miss that
 * much of a pause.
 */
final class PauseMeter {
  /** The loop's thread sleeps no longer than this. */
  static final long LOOK_EVERY_NANOS = Duration.ofMillis(200).toNanos();

  private boolean hasLooked;
  private long lookedNanos;

  /** Returns for how long the JVM did not run since the last call, or null if that is too short. */
  @Nullable Duration look(long nanos) {
    if (findsNone(nanos)) {
      return null;
    }
    Duration pause = Duration.ofNanos(nanos - lookedNanos - LOOK_EVERY_NANOS);
    lookedNanos = nanos;
    return pause;
  }

  /** Looks without allocating. If there was a pause, it leaves that for {@link #look}. */
  boolean findsNone(long nanos) {
    if (hasLooked && nanos - lookedNanos > 2 * LOOK_EVERY_NANOS) {
      return false;
    }
    hasLooked = true;
    lookedNanos = nanos;
    return true;
  }
}
