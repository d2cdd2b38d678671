package io.pacekeeper.core.document;

import java.time.Duration;
import java.util.List;

/**
 * For how long a service stays away from a node on which it has failed. The time grows with each
 * relapse, which is a new failure soon after the last one was forgiven.
 *
 * @param window for how long after the forgiving a failure is a relapse
 * @param times the time after no relapse, after the first, and so on; the last time repeats
 */
public record Avoidance(Duration window, List<Duration> times) {
  public Avoidance(Duration window, Duration... times) {
    this(window, List.of(times));
  }

  /** Returns the number of relapses in a row after a failure so long after the forgiving. */
  public int relapses(int before, long nanosSinceForgiven) {
    return nanosSinceForgiven < window.toNanos() ? Math.min(before + 1, times.size() - 1) : 0;
  }

  public Duration after(int relapses) {
    return times.get(Math.max(0, Math.min(relapses, times.size() - 1)));
  }
}
