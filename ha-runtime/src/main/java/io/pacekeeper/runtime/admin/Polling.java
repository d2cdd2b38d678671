package io.pacekeeper.runtime.admin;

import java.time.Duration;

/**
 * The pauses of a caller that reads the cluster until something has happened. They grow with the
 * time that has passed. A watch would be no cheaper, since each renewal of a lease fires it.
 */
final class Polling {
  private static final Duration MIN_PAUSE = Duration.ofMillis(5);
  private static final Duration MAX_PAUSE = Duration.ofMillis(500);
  private static final long CHECK_EVERY_NANOS = Duration.ofMillis(50).toNanos();

  private final Waiting waiting;
  private final long begunNanos;

  Polling(Waiting waiting) {
    this.waiting = waiting;
    this.begunNanos = waiting.now().nanos();
  }

  Duration elapsed() {
    return Duration.ofNanos(waiting.now().nanos() - begunNanos);
  }

  /** Pauses, and often runs a check that may end the wait by an exception. */
  void pause(Runnable check) throws InterruptedException {
    long nanos = Math.clamp(elapsed().toNanos() / 4, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    for (long left = nanos; left > 0; left -= CHECK_EVERY_NANOS) {
      check.run();
      waiting.pause(Duration.ofNanos(Math.min(left, CHECK_EVERY_NANOS)));
    }
  }
}
