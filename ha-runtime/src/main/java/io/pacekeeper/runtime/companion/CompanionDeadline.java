package io.pacekeeper.runtime.companion;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Ends the companion process a limited time after the watched JVM has ended, even if the
 * companion's other threads hang. For example, if the report of the death blocks on the store, the
 * companion ends two seconds after the report's timeout. The deadline has its own thread, which
 * waits for no lock and needs no class that is not loaded yet.
 *
 * <p>In total, a companion that is not paused outlives its JVM by at most 2 leases + 5 s. If the
 * node has run agents, the limit is 4 leases + 15 s + S, where S adds up twice the stop timeout and
 * the demote timeout of each of their active resources. A peer port adds the outage limit, or twice
 * that limit with agents, because a death during an outage can only be reported when the store is
 * back.
 */
final class CompanionDeadline {
  private static final long POLL_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * How long after the timeout for reporting a death the companion process is ended by force. The
   * extra time lets a report that gives up by itself log why.
   */
  private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long EXIT_MESSAGE_TIMEOUT_MILLIS = 1_000;

  private final CompanionWatch.Target target;
  private final AtomicLong allowedNanos;

  /**
   * Creates the deadline by which the companion has to end. The deadline has no effect before
   * {@link #start}.
   *
   * @param timeoutNanos how long the companion may work after the watched JVM is gone
   */
  CompanionDeadline(CompanionWatch.Target target, long timeoutNanos) {
    this.target = target;
    this.allowedNanos = new AtomicLong(timeoutNanos + GRACE_NANOS);
  }

  /**
   * Gives the companion this many more nanoseconds to finish its work after the watched JVM has
   * ended.
   */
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
    Thread.ofPlatform().name("companion-deadline").daemon().start(() -> run(messageWriter));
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
      // End the companion, whether its deadline has passed or this thread has failed. If the
      // watched JVM is still alive, that JVM starts a new companion.
      Runtime.getRuntime().halt(1);
    }
  }
}
