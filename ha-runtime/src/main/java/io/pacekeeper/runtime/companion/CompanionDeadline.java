package io.pacekeeper.runtime.companion;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Ends the companion some time after its JVM, whatever its other threads do. It has a thread of its
 * own, which waits for no lock and needs no class that is not loaded yet.
 */
final class CompanionDeadline {
  private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(1).toNanos();

  /** Lets a companion that gives up by itself say why. */
  private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long LAST_WORDS_MILLIS = 1_000;

  private final CompanionWatch.Target target;
  private final AtomicLong allowedNanos;

  /**
   * Creates a deadline, which {@link #start} puts in force.
   *
   * @param timeoutNanos how long the companion may work after the JVM is gone
   */
  CompanionDeadline(CompanionWatch.Target target, long timeoutNanos) {
    this.target = target;
    this.allowedNanos = new AtomicLong(timeoutNanos + GRACE_NANOS);
  }

  /** Allows more time. */
  void extend(long nanos) {
    allowedNanos.addAndGet(nanos);
  }

  /**
   * Starts to watch the JVM.
   *
   * @param lastWords is told why the companion ends, and may block or fail
   */
  void start(Consumer<String> lastWords) {
    Thread speaker =
        new Thread(
            () -> lastWords.accept("it ends, because its work has not finished in time"),
            "companion-last-words");
    Thread watcher = new Thread(() -> run(speaker), "companion-deadline");
    watcher.setDaemon(true);
    watcher.start();
  }

  private void run(Thread speaker) {
    try {
      while (!target.isGone()) {
        LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
      }
      long gone = System.nanoTime();
      for (long left = allowedNanos.get();
          left > 0;
          left = allowedNanos.get() - (System.nanoTime() - gone)) {
        LockSupport.parkNanos(this, left);
      }
      speaker.start();
      speaker.join(LAST_WORDS_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      // Also if this thread fails while the JVM lives, which then starts another companion.
      Runtime.getRuntime().halt(1);
    }
  }
}
