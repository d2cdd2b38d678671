package io.pacekeeper.core.controller.state;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The recent pauses of this JVM, such as long garbage collections. They affect only warnings and
 * messages: a lease expires during a pause as at any other time.
 */
public final class Pauses {
  private static final int MAX_KEPT = 256;

  private record Pause(long endNanos, long nanos) {}

  private final Deque<Pause> recent = new ArrayDeque<>();

  public void add(long endNanos, long nanos) {
    if (recent.size() == MAX_KEPT) {
      recent.removeFirst();
    }
    recent.addLast(new Pause(endNanos, nanos));
  }

  /**
   * Returns the total length of the JVM's pauses since the given monotonic time, in nanoseconds.
   */
  public long since(long nanos) {
    long sum = 0;
    for (var newer = recent.descendingIterator(); newer.hasNext(); ) {
      Pause pause = newer.next();
      if (pause.endNanos() - nanos <= 0) {
        break;
      }
      sum += Math.min(pause.nanos(), pause.endNanos() - nanos);
    }
    return sum;
  }
}
