package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OperationDefinition;
import java.time.Duration;

/** Waits during a stop, but never so long that the wait makes the stop fail. */
public final class StopPatience {
  private StopPatience() {}

  /** A wait for something. */
  @FunctionalInterface
  public interface Wait {
    /** Returns true if the wait is over, or false after the timeout. */
    boolean atMost(Duration timeout) throws InterruptedException;
  }

  /**
   * Waits for at most the limit, and for at most half of the time that the stop has left. If the
   * lease begins to end meanwhile, half of the stop budget is left at most.
   *
   * @return whether the wait is over
   */
  public static boolean await(Activation stopping, Duration limit, Wait wait)
      throws InterruptedException {
    Duration left = atMostHalf(stopping, limit);
    for (Duration safe = stopping.untilForcedStop();
        !safe.isZero() && safe.compareTo(left) < 0;
        safe = stopping.untilForcedStop()) {
      if (wait.atMost(safe)) {
        return true;
      }
      left = left.minus(safe);
    }
    return wait.atMost(atMostHalf(stopping, left));
  }

  private static Duration atMostHalf(Activation stopping, Duration limit) {
    Duration half =
        stopping.stopTimeLeft().orElse(OperationDefinition.DEFAULT_TIMEOUT).dividedBy(2);
    return half.compareTo(limit) < 0 ? half : limit;
  }
}
