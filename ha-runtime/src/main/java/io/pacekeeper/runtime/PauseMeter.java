package io.pacekeeper.runtime;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Detects pauses of the JVM, such as long garbage collections, from the gaps between the loop's
 * readings of the clock. The controller's timers are too coarse for this: they can be a whole lease
 * renewal interval apart.
 */
final class PauseMeter {
  /** The longest time for which the loop's thread may sleep without reading the clock. */
  static final long LOOK_EVERY_NANOS = Duration.ofMillis(200).toNanos();

  private boolean hasLooked;
  private long lookedNanos;

  /** Returns for how long the JVM was paused since the last reading, or null if it was not. */
  @Nullable Duration look(long nanos) {
    if (findsNone(nanos)) {
      return null;
    }
    Duration pause = Duration.ofNanos(nanos - lookedNanos - LOOK_EVERY_NANOS);
    lookedNanos = nanos;
    return pause;
  }

  /**
   * Returns true if the JVM was not paused since the last reading. Allocates nothing. If there was
   * a pause, the meter stays unchanged, so that the next {@link #look} reports the pause.
   */
  boolean findsNone(long nanos) {
    if (hasLooked && nanos - lookedNanos > 2 * LOOK_EVERY_NANOS) {
      return false;
    }
    hasLooked = true;
    lookedNanos = nanos;
    return true;
  }
}
