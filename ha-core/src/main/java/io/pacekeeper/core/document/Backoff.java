package io.pacekeeper.core.document;

import java.time.Duration;

/** A delay that doubles from {@code first} up to {@code max}. */
public record Backoff(Duration first, Duration max) {
  /** Returns the delay after so many doublings. A negative number counts as none. */
  public Duration after(int doublings) {
    Duration delay = first;
    for (int i = 0; i < doublings && delay.compareTo(max) < 0; i++) {
      delay = delay.multipliedBy(2);
    }
    return delay.compareTo(max) < 0 ? delay : max;
  }
}
