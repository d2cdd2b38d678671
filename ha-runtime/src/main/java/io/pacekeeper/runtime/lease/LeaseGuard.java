package io.pacekeeper.runtime.lease;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.companion.OuterGuard;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Halts the JVM before the node's lease expires if resources are still active. A thread does
 * nothing but compare the clock with that deadline.
 *
 * <p>Nothing can delay the halt: the guard does not use the loop's thread, logs on yet another
 * thread, for which it waits only briefly, and calls a {@link Halter}, which runs no shutdown
 * hooks.
 */
public final class LeaseGuard implements OperationGuard, AutoCloseable {
  private static final SafeLog LOG = new SafeLog(LeaseGuard.class);

  /** How often the thread checks the clock even if no other thread has woken it. */
  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * How often the time for the last words fits into the time after which the companion kills the
   * JVM: halting takes longer than logging.
   */
  private static final int WORDS_UNTIL_KILL = 3;

  /**
   * How long the companion waits for a halt that has nothing to do with the end of the lease. Most
   * take half a second; a JVM whose compiler is busy takes longer.
   */
  private static final long HALT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long a halt that is late already waits for a standard error that blocks. */
  private static final long LATE_WORD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long a start waits for the companion. After that it fails, and the DC may retry it. */
  private static final Duration OUTER_TIMEOUT = Duration.ofSeconds(1);

  private final String cluster;
  private final LongSupplier nanoTime;
  private final Halter halter;
  private final long wordNanos;
  private final @Nullable OuterGuard outer;
  private final boolean outerRequired;
  private final Thread thread;
  private final AtomicReference<@Nullable String> haltReason = new AtomicReference<>();
  private volatile Effect.@Nullable Guard deadlines;
  private volatile boolean closed;

  /**
   * Creates a guard and starts its thread.
   *
   * @param word how long logging the reason may delay the halt
   */
  public LeaseGuard(String cluster, LongSupplier nanoTime, Halter halter, Duration word) {
    this(cluster, nanoTime, halter, word, null, false);
  }

  /**
   * Creates a guard that is backed by another process, and starts its thread. That process kills
   * the JVM only if this guard should already have halted it.
   *
   * @param word how long logging the reason may delay the halt; the other process kills the JVM
   *     after three times as long
   * @param outer the guard in the other process, or null if there is none
   * @param outerRequired whether resources may start only while that guard works
   */
  // The guard works without the priority, which only helps on some platforms.
  @SuppressWarnings("ThreadPriorityCheck")
  public LeaseGuard(
      String cluster,
      LongSupplier nanoTime,
      Halter halter,
      Duration word,
      @Nullable OuterGuard outer,
      boolean outerRequired) {
    this.outer = outer;
    this.outerRequired = outerRequired;
    this.cluster = cluster;
    this.nanoTime = nanoTime;
    this.halter = halter;
    this.wordNanos = word.toNanos();
    this.thread = new Thread(this::run, "ha-" + cluster + "-guard");
    thread.setDaemon(true);
    thread.setPriority(Thread.MAX_PRIORITY);
    thread.start();
  }

  @Override
  public void set(Effect.Guard newest) {
    if (isLate()) {
      // After a pause of the JVM this thread may run before the guard's. The old deadline was
      // missed, so
      // a renewal that came later must not save the JVM.
      LockSupport.unpark(thread);
      return;
    }
    deadlines = newest;
    LockSupport.unpark(thread);
    if (outer != null) {
      outer.watch(
          new OuterGuard.Watched(newest.incarnation(), outerKillAtNanos(newest), newest.armed()));
    }
  }

  @Override
  public void halt(String reason) {
    haltReason.compareAndSet(null, reason);
    LockSupport.unpark(thread);
    try {
      if (outer != null) {
        outer.kill(System.nanoTime() + haltTimeoutNanos(), reason);
      }
    } finally {
      if (!thread.isAlive()) {
        end(reason, wordNanos);
      }
    }
  }

  private long outerKillAtNanos(Effect.Guard armed) {
    return armed.haltAtNanos() + WORDS_UNTIL_KILL * wordNanos;
  }

  /** Returns how long the companion may wait for a halt, which must not outlast the lease. */
  private long haltTimeoutNanos() {
    Effect.Guard current = deadlines;
    return current == null || !current.armed()
        ? HALT_TIMEOUT_NANOS
        : Math.min(HALT_TIMEOUT_NANOS, outerKillAtNanos(current) - nanoTime.getAsLong());
  }

  @Override
  public boolean awaitOuterGuard() throws InterruptedException {
    return !outerRequired || (outer != null && outer.awaitArmed(OUTER_TIMEOUT));
  }

  @Override
  public long beginNanos() {
    Effect.Guard current = deadlines;
    return current == null || haltReason.get() != null
        ? 0
        : current.beginUntilNanos() - nanoTime.getAsLong();
  }

  @Override
  public long stopNanos() {
    Effect.Guard current = deadlines;
    return current == null || haltReason.get() != null
        ? 0
        : current.stopAtNanos() - nanoTime.getAsLong();
  }

  @Override
  public boolean isOver() {
    return haltReason.get() != null || lateNanos(deadlines, nanoTime.getAsLong()) >= 0;
  }

  /** Returns whether the halt has been requested. */
  public boolean isHalting() {
    return haltReason.get() != null;
  }

  /** Returns whether a resource that may run only once is, or could be, active. */
  public boolean isArmed() {
    Effect.Guard current = deadlines;
    return current != null && current.armed();
  }

  @Override
  public long remainingNanos() {
    Effect.Guard current = deadlines;
    return current == null || haltReason.get() != null
        ? 0
        : current.killAtNanos() - nanoTime.getAsLong();
  }

  /** Ends the thread. Call this only after the last resource has stopped. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }

  private void run() {
    try {
      watch();
    } catch (Throwable e) {
      // Nothing may be active without a guard.
      haltAfter(e);
    }
  }

  /** Halts even if the heap is too full to put the reason into words, or for the first attempt. */
  private void haltAfter(Throwable failure) {
    try {
      say("its guard failed: " + failure, wordNanos);
    } catch (Throwable e) {
      // The exit status has to do.
    }
    while (true) {
      try {
        halter.halt(HALT_STATUS);
        return;
      } catch (Throwable e) {
        LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
      }
    }
  }

  /** Returns whether the JVM should already have been halted, and requests the halt if so. */
  private boolean isLate() {
    if (lateNanos(deadlines, nanoTime.getAsLong()) < 0) {
      return false;
    }
    haltReason.compareAndSet(null, "its lease is about to expire and resources are still active");
    return true;
  }

  private void watch() {
    while (!closed || haltReason.get() != null) {
      isLate();
      Effect.Guard current = deadlines;
      long now = nanoTime.getAsLong();
      long late = lateNanos(current, now);
      String reason = haltReason.get();
      if (reason != null) {
        end(reason, wordNanos - Math.max(0, late));
        return;
      }
      if (current == null || !current.armed()) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, Math.min(current.haltAtNanos() - now, LOOK_EVERY_NANOS));
      }
    }
  }

  /** Returns how long ago the JVM should have been halted. Negative if that is not due. */
  private static long lateNanos(Effect.@Nullable Guard deadlines, long now) {
    return deadlines == null || !deadlines.armed() ? -1 : now - deadlines.haltAtNanos();
  }

  private void end(String reason, long waitNanos) {
    try {
      say(reason, waitNanos);
    } finally {
      halter.halt(HALT_STATUS);
    }
  }

  /**
   * Logs the reason on a separate thread, and waits for that while there is time. A late halt waits
   * only for standard error.
   */
  private void say(String reason, long waitNanos) {
    CountDownLatch printed = new CountDownLatch(1);
    Thread word = new Thread(() -> write(reason, printed), "ha-" + cluster + "-halt");
    word.setDaemon(true);
    word.start();
    try {
      TimeUnit.NANOSECONDS.timedJoin(word, waitNanos);
      long rest = Math.min(wordNanos, LATE_WORD_NANOS) - Math.max(0, waitNanos);
      var unused = printed.await(rest, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // Also write to standard error, because an asynchronous logger would lose the line.
  private void write(String reason, CountDownLatch printed) {
    String line = "cluster=" + cluster + " this JVM is halted: " + reason;
    System.err.println(line);
    printed.countDown();
    LOG.error(line);
  }
}
