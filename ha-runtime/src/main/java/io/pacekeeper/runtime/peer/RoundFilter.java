package io.pacekeeper.runtime.peer;

import java.time.Duration;

/**
 * Bounds the authentic messages of one kind from one peer. Copies are counted apart from new
 * rounds, so a replay cannot use up the share of the peer itself.
 */
final class RoundFilter {
  /** A holder sends a request about eight times before it gives up the round. */
  static final int COPIES = 16;

  /** How many rounds may arrive at once, as after a pause of this JVM. */
  static final int BURST = 64;

  /** With the shortest lease a round begins every 31 ms. */
  private static final long ROUND_NANOS = Duration.ofMillis(10).toNanos();

  private long newest = Long.MIN_VALUE;
  private int copies;
  private long creditNanos = BURST * ROUND_NANOS;
  private long creditedNanos;

  RoundFilter(long nowNanos) {
    creditedNanos = nowNanos;
  }

  boolean admits(long round, long nowNanos) {
    creditNanos = Math.min(BURST * ROUND_NANOS, creditNanos + (nowNanos - creditedNanos));
    creditedNanos = nowNanos;
    if (round > newest && creditNanos >= ROUND_NANOS) {
      creditNanos -= ROUND_NANOS;
      newest = round;
      copies = 0;
    }
    if (round != newest || copies == COPIES) {
      return false;
    }
    copies++;
    return true;
  }
}
