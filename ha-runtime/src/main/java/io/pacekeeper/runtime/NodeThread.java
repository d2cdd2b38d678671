package io.pacekeeper.runtime;

import io.pacekeeper.runtime.lease.LeaseWatchdog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread that runs a node's loop. It sleeps until an input is posted or a timer is due, but
 * wakes often enough that {@link PauseMeter} does not mistake the sleep for a pause of the JVM.
 *
 * <p>An exception in the loop is a bug, and ends the thread. If resources may be active, the thread
 * first halts the JVM, because without the loop nothing would stop them. It also ends the node's
 * membership. That is not left to a new thread, because the JVM may be unable to start one.
 */
final class NodeThread {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A literal would need the heap at its first use. */
  private static final String FAILED = "its controller failed while resources were active: ";

  private final Clock clock;
  private final LeaseWatchdog watchdog;
  private final Consumer<@Nullable Throwable> ended;
  private final RestartingRunnable ending = new RestartingRunnable(this::end);
  private final PauseMeter pauses = new PauseMeter();
  private final Thread thread;
  private volatile @Nullable NodeLoop loop;
  private volatile boolean stopped;
  private volatile @Nullable Throwable failure;

  /**
   * Creates the thread without starting it.
   *
   * @param ended called on the thread when the loop is over, with the exception that ended it, if
   *     any; called again if it throws
   */
  NodeThread(
      String cluster, Clock clock, LeaseWatchdog watchdog, Consumer<@Nullable Throwable> ended) {
    this.clock = clock;
    this.watchdog = watchdog;
    this.ended = ended;
    this.thread =
        Thread.ofPlatform().name("ha-" + cluster + "-controller").daemon().unstarted(this::run);
  }

  void start(NodeLoop driven) {
    loop = driven;
    thread.start();
  }

  /** Wakes the thread, so that it checks the mailbox. */
  void wake() {
    LockSupport.unpark(thread);
  }

  /** Ends the thread after the current input. */
  void stop() {
    stopped = true;
    wake();
  }

  /** Ends the thread as if the loop had thrown this. */
  void fail(Throwable cause) {
    failure = cause;
    stop();
  }

  /** Waits a few seconds for the thread to end, unless it is the caller. */
  void awaitEnd() {
    if (isCurrent()) {
      return;
    }
    try {
      thread.join(TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  private void run() {
    NodeLoop driven = loop;
    try {
      while (driven != null && !stopped) {
        if (!driven.runOne(pauses)) {
          sleep(driven);
        }
      }
    } catch (Throwable e) {
      failure = e;
    }
    ending.run();
  }

  /**
   * Sleeps until the loop has work. Allocates nothing, so that an idle node survives a heap that is
   * briefly full.
   */
  private void sleep(NodeLoop driven) {
    long wakeAt = driven.wakeAtNanos();
    long left = nanosUntil(wakeAt);
    do {
      // Clear the interrupt flag, which would prevent the thread from sleeping.
      Thread.interrupted();
      LockSupport.parkNanos(this, Math.min(left, PauseMeter.LOOK_EVERY_NANOS));
      left = nanosUntil(wakeAt);
    } while (left > 0 && !stopped && !driven.hasMail() && pauses.findsNone(clock.nanoTime()));
  }

  private long nanosUntil(long wakeAt) {
    return wakeAt == Long.MAX_VALUE ? Long.MAX_VALUE : wakeAt - clock.nanoTime();
  }

  private void end() {
    Throwable e = failure;
    // The end of the run closes the guard, so it must not begin before the guard has this request.
    if (e != null && watchdog.isArmed() && !watchdog.isHalting()) {
      watchdog.haltAfter(FAILED, e);
    }
    RestartingRunnable.requireMemory();
    ended.accept(e);
  }
}
