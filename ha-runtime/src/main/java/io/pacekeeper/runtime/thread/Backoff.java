package io.pacekeeper.runtime.thread;

import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;

/** The delay between attempts, which doubles up to a limit. Not thread-safe. */
@ToolApi
public final class Backoff {
  private final Duration first;
  private final Duration max;
  private Duration next;

  public Backoff(Duration first, Duration max) {
    this.first = first;
    this.max = max;
    this.next = first;
  }

  /** Returns the delay before the next attempt. */
  public Duration next() {
    Duration delay = next;
    Duration doubled = delay.multipliedBy(2);
    next = doubled.compareTo(max) < 0 ? doubled : max;
    return delay;
  }

  /** Begins again with the first delay. */
  public void reset() {
    next = first;
  }
}
