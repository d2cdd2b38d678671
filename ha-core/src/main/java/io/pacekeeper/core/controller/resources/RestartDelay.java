package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.Backoff;
import java.time.Duration;

/**
 * Slows the restarts of a resource that keeps ending within a second of its start or promotion. The
 * first restart is immediate, the second waits 250 ms, and each further wait doubles.
 */
final class RestartDelay {
  private static final Duration RAPID = Duration.ofSeconds(1);
  private static final Duration FIRST = Duration.ofMillis(250);

  private int rapidEnds;
  private long endNanos;

  /** Whether a start or promotion was waiting when {@link #check} last ran. */
  private boolean waiting;

  /** Returns how many times in a row the resource has ended within a second. */
  int rapidEnds() {
    return rapidEnds;
  }

  /** Returns the earliest time of the next start or promotion. */
  long endNanos() {
    return endNanos;
  }

  boolean isWaiting() {
    return waiting;
  }

  /** Records the end of an attempt that began at {@code begunNanos}, and returns the delay. */
  Duration ended(long begunNanos, Duration max, Moment now) {
    rapidEnds = now.nanos() - begunNanos < RAPID.toNanos() ? rapidEnds + 1 : 0;
    Duration delay = rapidEnds < 2 ? Duration.ZERO : new Backoff(FIRST, max).after(rapidEnds - 2);
    endNanos = now.nanos() + delay.toNanos();
    return delay;
  }

  /** Updates whether a start or promotion has to wait, and returns whether that is a change. */
  boolean check(Moment now) {
    boolean before = waiting;
    waiting = rapidEnds > 1 && now.nanos() - endNanos < 0;
    return waiting != before;
  }

  void reset() {
    rapidEnds = 0;
  }
}
