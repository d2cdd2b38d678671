package io.pacekeeper.core.controller.engine;

import io.pacekeeper.core.controller.Moment;
import java.time.Duration;

/**
 * Lets the operations of the DC's own node begin before it decides, which takes longer than
 * anything else.
 */
final class DecisionDelay {
  /** If no operation begins for so long, they are slow, and a decision does not hold them up. */
  private static final long PAUSE = Duration.ofMillis(50).toNanos();

  private static final long MAX_DELAY = Duration.ofMillis(500).toNanos();

  private long begunNanos;
  private long sinceNanos;
  private long untilNanos = Long.MAX_VALUE;

  /**
   * Returns whether a decision has to wait.
   *
   * @param due whether there is something to decide
   * @param begins whether operations begin in this step
   * @param queued whether more operations wait for a thread
   */
  boolean delays(boolean due, boolean begins, boolean queued, Moment now) {
    if (untilNanos == Long.MAX_VALUE) {
      sinceNanos = now.nanos();
    }
    if (begins) {
      begunNanos = now.nanos();
    }
    boolean flows =
        queued && (begins || untilNanos != Long.MAX_VALUE) && now.nanos() - begunNanos < PAUSE;
    if (!due || !(begins || flows) || now.nanos() - sinceNanos >= MAX_DELAY) {
      untilNanos = Long.MAX_VALUE;
      return false;
    }
    untilNanos = flows ? begunNanos + PAUSE : now.nanos();
    return true;
  }

  /** Returns when the DC has to go on, which is at this time unless its decision waits. */
  long wakeAtNanos(long ofTheDc) {
    return untilNanos == Long.MAX_VALUE ? ofTheDc : untilNanos;
  }
}
