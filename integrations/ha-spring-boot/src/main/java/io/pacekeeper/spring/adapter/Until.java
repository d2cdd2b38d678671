package io.pacekeeper.spring.adapter;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for conditions that the libraries do not signal. */
final class Until {
  private static final long LOOK_EVERY_MILLIS = 5;

  private Until() {}

  /** Only for what the timeout of an operation ends, by an interrupt or by the halt of the JVM. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
    }
  }

  /** Also returns after the limit, or if the thread is interrupted. */
  static void await(BooleanSupplier condition, Duration limit) {
    long began = System.nanoTime();
    try {
      await(() -> condition.getAsBoolean() || hasPassed(limit, began));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static boolean hasPassed(Duration time, long sinceNanos) {
    return System.nanoTime() - sinceNanos >= time.toNanos();
  }
}
