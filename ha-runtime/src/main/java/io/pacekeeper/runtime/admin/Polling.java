package io.pacekeeper.runtime.admin;

import java.time.Duration;

/**
 * The pauses of a caller that reads the cluster until something has happened. They grow with the
 * time that has passed. A watch would be no cheaper, since each renewal of a lease fires it.
 */
final class Polling {
  private static final Duration MIN_PAUSE = Duration.ofMillis(5);
  private static final Duration MAX_PAUSE = Duration.ofMillis(500);

  private final Waiting waiting;
  private final long begunNanos;

  Polling(Waiting waiting) {
    this.waiting = waiting;
    this.begunNanos = waiting.now().nanos();
  }

  Duration elapsed() {
    return Duration.ofNanos(waiting.now().nanos() - begunNanos);
  }

  void pause() throws InterruptedException {
    long nanos =
        Math.max(MIN_PAUSE.toNanos(), Math.min(MAX_PAUSE.toNanos(), elapsed().toNanos() / 4));
    waiting.pause(Duration.ofNanos(nanos));
  }
}
