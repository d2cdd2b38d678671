package io.pacekeeper.runtime.companion;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Halts the companion a limited time after the watched JVM has ended, even if the companion's other
 * threads hang. For example, if the report of the death blocks on the store, the companion halts
 * two seconds after the report's timeout. The deadline has its own thread, which waits for no lock
 * and needs no class that is not loaded yet.
 */
final class CompanionDeadline {
  private static final long POLL_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The extra time after the report's timeout before the companion is halted, so that a report that
   * gives up by itself can log why.
   */
  private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long EXIT_MESSAGE_TIMEOUT_MILLIS = 1_000;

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

  /** Postpones the moment at which the companion is halted by this many nanoseconds. */
  void extend(long nanos) {
    allowedNanos.addAndGet(nanos);
  }

  /**
   * Starts the thread that waits for the end of the watched JVM, and then for the deadline.
   *
   * @param exitMessage receives the message that says why the companion ends; may block or fail
   */
  void start(Consumer<String> exitMessage) {
    Thread messageWriter =
        new Thread(
            () -> exitMessage.accept("it ends, because its work has not finished in time"),
            "companion-last-words");
    Thread watcher = new Thread(() -> run(messageWriter), "companion-deadline");
    watcher.setDaemon(true);
    watcher.start();
  }

  private void run(Thread messageWriter) {
    try {
      while (!target.isGone()) {
        LockSupport.parkNanos(this, POLL_INTERVAL_NANOS);
      }
      long gone = System.nanoTime();
      for (long left = allowedNanos.get();
          left > 0;
          left = allowedNanos.get() - (System.nanoTime() - gone)) {
        LockSupport.parkNanos(this, left);
      }
      messageWriter.start();
      messageWriter.join(EXIT_MESSAGE_TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      // Halt the companion also if this thread fails while the watched JVM is alive. That JVM then
      // starts another companion.
      Runtime.getRuntime().halt(1);
    }
  }
}
