package io.pacekeeper.runtime;

import java.time.Duration;

/**
 * Says how long the warm-up has to pause. It competes with starts and failovers for the processors,
 * and so does the compiler that it feeds. It therefore works only while nothing happens in the
 * cluster, and only for a part of that time.
 */
final class WarmupPace {
  private static final long QUIET = Duration.ofMillis(500).toNanos();
  private static final int REST_PER_WORK = 2;

  /** In a cluster that is never quiet, the warm-up ends unfinished. */
  private static final long MAX_DURATION = Duration.ofMinutes(1).toNanos();

  private static final long MAX_WORK = Duration.ofSeconds(5).toNanos();

  private final long begunNanos;
  private volatile long disturbedNanos;
  private long workedNanos;
  private long restedAtNanos;

  WarmupPace(long nowNanos) {
    begunNanos = nowNanos;
    disturbedNanos = nowNanos;
    restedAtNanos = nowNanos;
  }

  /** Something has happened in the cluster. Any thread may call this. */
  void disturb(long nowNanos) {
    disturbedNanos = nowNanos;
  }

  void worked(long sinceNanos, long nowNanos) {
    workedNanos += nowNanos - sinceNanos;
    restedAtNanos = nowNanos + REST_PER_WORK * (nowNanos - sinceNanos);
  }

  /** Returns how long the pause still lasts, or zero. */
  long pauseNanos(long nowNanos) {
    return Math.max(0, Math.max(restedAtNanos - nowNanos, disturbedNanos + QUIET - nowNanos));
  }

  boolean isOver(long nowNanos) {
    return workedNanos >= MAX_WORK || nowNanos - begunNanos >= MAX_DURATION;
  }
}
