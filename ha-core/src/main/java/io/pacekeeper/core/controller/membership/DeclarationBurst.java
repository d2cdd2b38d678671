package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;

/**
 * Notices an application that adds many resources in a row. They are then declared together,
 * because each declaration makes every node read the configuration.
 */
final class DeclarationBurst {
  private static final int MANY = 10;
  private static final long PAUSE = Duration.ofMillis(10).toNanos();
  private static final long MAX_DELAY = Duration.ofSeconds(1).toNanos();

  private long seen;
  private long count;
  private long firstNanos;
  private long lastNanos;

  /** Takes in how often the declarations have changed so far. */
  void advance(long declarations, Moment now) {
    if (now.nanos() - lastNanos >= PAUSE) {
      count = 0;
    }
    if (declarations != seen) {
      firstNanos = count == 0 ? now.nanos() : firstNanos;
      lastNanos = now.nanos();
      count += declarations - seen;
      seen = declarations;
    }
  }

  boolean goesOn() {
    return count >= MANY && lastNanos - firstNanos < MAX_DELAY;
  }

  long wakeAtNanos() {
    return goesOn() ? lastNanos + PAUSE : Long.MAX_VALUE;
  }
}
