package io.pacekeeper.runtime;

import io.pacekeeper.runtime.lease.LeaseGuard;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread that runs a node's loop. It sleeps until an input is posted or a timer is due.
 *
 * <p>An exception in the loop is a bug, and the thread ends. If resources may be active, it halts
 * the JVM first, because nothing could stop them any more.
 */
final class NodeThread {
  private static final SafeLog LOG = new SafeLog(NodeThread.class);

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final String cluster;
  private final Clock clock;
  private final LeaseGuard guard;
  private final Consumer<? super Throwable> died;
  private final Thread thread;
  private volatile @Nullable NodeLoop loop;
  private volatile boolean stopped;

  /**
   * Creates the thread without starting it.
   *
   * @param died called on the thread with the exception that ended it
   */
  NodeThread(String cluster, Clock clock, LeaseGuard guard, Consumer<? super Throwable> died) {
    this.cluster = cluster;
    this.clock = clock;
    this.guard = guard;
    this.died = died;
    this.thread = new Thread(this::run, "ha-" + cluster + "-controller");
    thread.setDaemon(true);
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

  /** Waits a few seconds for the thread to end. */
  void awaitEnd() {
    try {
      thread.join(PATIENCE.toMillis());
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
        if (!driven.runOne()) {
          sleep(driven.wakeAtNanos());
        }
      }
    } catch (Throwable e) {
      end(e);
    }
  }

  private void sleep(long wakeAtNanos) {
    // Clear the interrupt flag, which would prevent the thread from sleeping.
    Thread.interrupted();
    if (wakeAtNanos == Long.MAX_VALUE) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, wakeAtNanos - clock.now().nanos());
    }
  }

  private void end(Throwable e) {
    try {
      if (guard.isArmed()) {
        guard.halt("its controller failed while resources were active: " + e);
      }
    } finally {
      LOG.error("cluster={} the controller failed; this node stops", cluster, e);
      died.accept(e);
    }
  }
}
