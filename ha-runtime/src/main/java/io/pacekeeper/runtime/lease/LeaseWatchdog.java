package io.pacekeeper.runtime.lease;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Halts the JVM before the node's lease expires if resources are still active. A thread does
 * nothing but compare the clock with that deadline.
 *
 * <p>Nothing can delay the halt: the watchdog does not use the loop's thread, waits only briefly
 * for its {@link LastWords}, and calls a {@link Halter}, which runs no shutdown hooks.
 *
 * <p>A pause of the whole JVM stops that thread too. So the companion and the kernel's timer get
 * the deadline as well, each a little later, because the earlier ones can say more about the cause.
 * With the default lease of 20 s, the three end the JVM at 19 s, 19.75 s and 19.875 s.
 */
public final class LeaseWatchdog implements OperationWatchdog, AutoCloseable {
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

  /** How long a start waits for the companion. After that it fails, and the DC may retry it. */
  private static final Duration OUTER_TIMEOUT = Duration.ofSeconds(1);

  // These are prepared now, because the heap may be full when they are needed.
  private static final Effect.Halt LEASE_ENDS =
      new Effect.Halt("its lease is about to expire and resources are still active");
  private static final Effect.Halt GRACE_ENDS =
      new Effect.Halt("its lease has expired, and the run of a job has outlasted its grace");
  private static final Effect.Halt NO_MEMORY =
      new Effect.Halt("its node ran out of memory while resources were active");
  private static final String WATCHDOG_FAILED = "its guard failed: ";
  private static final String NOTHING = "";

  /**
   * The guards have their own group, because a group of the application can limit the priority of
   * its threads, or interrupt them all.
   */
  private static final ThreadGroup THREADS = newGroup();

  private final LongSupplier nanoTime;
  private final Halter halter;
  private final long wordNanos;
  private final @Nullable OuterWatchdog outer;
  private final boolean outerRequired;
  private final Thread thread;
  private final HeapWatch heap = new HeapWatch();
  private final LastWords words;
  private final TimerDeadline timer = new TimerDeadline();
  private final AtomicReference<Effect.@Nullable Halt> haltReason = new AtomicReference<>();
  private volatile Effect.@Nullable WatchdogDeadlines deadlines;
  private volatile Supplier<String> throttling = () -> NOTHING;
  private volatile boolean closed;

  /**
   * Creates a guard and starts its thread.
   *
   * @param word how long saying the reason may delay the halt
   */
  public LeaseWatchdog(String cluster, LongSupplier nanoTime, Halter halter, Duration word) {
    this(cluster, nanoTime, halter, word, null, false);
  }

  /**
   * Creates a guard that is backed by another process, and starts its thread. That process kills
   * the JVM only if this guard should already have halted it.
   *
   * @param word how long saying the reason may delay the halt; the other process kills the JVM
   *     after three times as long
   * @param outer the guard in the other process, or null if there is none
   * @param outerRequired whether resources may start only while that guard works
   */
  public LeaseWatchdog(
      String cluster,
      LongSupplier nanoTime,
      Halter halter,
      Duration word,
      @Nullable OuterWatchdog outer,
      boolean outerRequired) {
    this(cluster, nanoTime, halter, word, outer, outerRequired, Thread::start);
  }

  /** Creates one whose last words get their thread from {@code starter}. */
  // The guard works without the priority, which only helps on some platforms.
  @SuppressWarnings("ThreadPriorityCheck")
  LeaseWatchdog(
      String cluster,
      LongSupplier nanoTime,
      Halter halter,
      Duration word,
      @Nullable OuterWatchdog outer,
      boolean outerRequired,
      Consumer<Thread> starter) {
    this.outer = outer;
    this.outerRequired = outerRequired;
    this.nanoTime = nanoTime;
    this.halter = halter;
    this.wordNanos = word.toNanos();
    this.words = new LastWords(cluster, outer, heap, wordNanos, THREADS, starter);
    haltReason.compareAndSet(null, null); // Its first call needs the heap.
    this.thread = new Thread(THREADS, this::run, "ha-" + cluster + "-guard");
    thread.setDaemon(true);
    thread.setPriority(Thread.MAX_PRIORITY);
    thread.start();
  }

  private static ThreadGroup newGroup() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    return new ThreadGroup(root, "ha-guards");
  }

  /** Lets a halt name the resources that it is for, and say where their threads are. */
  public void use(Whereabouts whereabouts) {
    words.use(whereabouts);
  }

  /**
   * Lets this timer end the JVM if the halt is late. The timer must count on this watchdog's clock.
   * The watchdog closes it.
   */
  public void use(ExitTimer opened) {
    timer.use(opened);
  }

  /**
   * Sets the source of the note on CPU throttling, which is added to the message of a halt at the
   * end of the lease.
   *
   * @param finding describes the throttling, or returns an empty string; must neither block nor
   *     allocate
   */
  public void useThrottling(Supplier<String> finding) {
    throttling = finding;
    var _ = finding.get(); // Its first call needs the heap.
  }

  /**
   * Returns the note on CPU throttling for the message of a halt. Returns an empty string unless
   * the lease is ending, because throttling does not explain other halts.
   */
  private String throttled() {
    Effect.WatchdogDeadlines current = deadlines;
    return current != null && nanoTime.getAsLong() - current.stopAtNanos() >= 0
        ? throttling.get()
        : NOTHING;
  }

  /** Asks the companion to kill this JVM if the halt does not end it in time. */
  private void killLater(OuterWatchdog outer, Effect.Halt halt) {
    String limit = throttled();
    outer.kill(
        System.nanoTime() + haltTimeoutNanos(),
        limit.isEmpty() ? halt.reason() : halt.reason().concat("; ").concat(limit));
  }

  @Override
  public void set(Effect.WatchdogDeadlines newest) {
    if (isLate()) {
      // After a pause of the JVM this thread may run before the guard's. The old deadline was
      // missed, so a renewal that came later must not save the JVM.
      LockSupport.unpark(thread);
      return;
    }
    if (newest.equals(deadlines)) {
      return; // The loop says it twice, and each message costs the companion an answer.
    }
    Effect.WatchdogDeadlines before = deadlines;
    // The timer comes first, because the new deadlines let services and runs begin.
    timer.moveTo(newest.halts() ? afterOuter(outerKillAtNanos(newest)) : TimerDeadline.NEVER);
    deadlines = newest;
    LockSupport.unpark(thread);
    if (outer != null) {
      outer.watch(
          new OuterWatchdog.Watched(
              newest.incarnation(), outerKillAtNanos(newest), newest.armed()));
      if (before != null && shortensGrace(before, newest) && outer.isReady()) {
        awaitShorterGrace(outer);
      }
    }
    heap.renew();
  }

  /** Each start and each run begins with no grace at all, and must not hold up the loop. */
  private static boolean shortensGrace(
      Effect.WatchdogDeadlines before, Effect.WatchdogDeadlines newest) {
    long grace = newest.haltAtNanos() - newest.killAtNanos();
    return grace > 0 && grace < before.haltAtNanos() - before.killAtNanos();
  }

  /**
   * The loop is about to store the grace. If that write overtook the message to the companion, a
   * paused JVM would outlive the wait of its successor.
   */
  private static void awaitShorterGrace(OuterWatchdog outer) {
    try {
      // A companion that is only slow still finds the message in its pipe.
      var _ = outer.awaitArmed(Duration.ofNanos(LOOK_EVERY_NANOS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void halt(String reason) {
    halt(new Effect.Halt(reason));
  }

  @Override
  public void halt(Effect.Halt halt) {
    haltReason.compareAndSet(null, halt);
    LockSupport.unpark(thread);
    try {
      limitHalt();
      if (outer != null) {
        killLater(outer, halt);
      }
    } finally {
      if (!thread.isAlive()) {
        end(halt, 0);
      }
    }
  }

  /** Halts the JVM for a failure, even if the heap is too full to put that into words. */
  public void haltAfter(String what, Throwable failure) {
    halt(describe(what, failure));
  }

  private static Effect.Halt describe(String what, Throwable failure) {
    try {
      StringBuilder reason = new StringBuilder(what).append(failure);
      StackTraceElement[] trace = failure.getStackTrace();
      return new Effect.Halt(
          (trace.length == 0 ? reason : reason.append(" at ").append(trace[0])).toString());
    } catch (OutOfMemoryError e) {
      return NO_MEMORY;
    }
  }

  private long outerKillAtNanos(Effect.WatchdogDeadlines armed) {
    return armed.haltAtNanos() + WORDS_UNTIL_KILL * wordNanos;
  }

  /** Returns the timer's turn, halfway between the companion's and the end of the kill budget. */
  private long afterOuter(long outerNanos) {
    return outerNanos + wordNanos / 2;
  }

  /** Makes the timer end this JVM if the halt does not end it in time. */
  private void limitHalt() {
    timer.haltBy(afterOuter(nanoTime.getAsLong() + haltTimeoutNanos()));
  }

  /** Returns how long the companion may wait for a halt, which must not outlast the lease. */
  private long haltTimeoutNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || !current.armed()
        ? HALT_TIMEOUT_NANOS
        : Math.min(HALT_TIMEOUT_NANOS, outerKillAtNanos(current) - nanoTime.getAsLong());
  }

  @Override
  public boolean awaitOuterWatchdog() throws InterruptedException {
    return !outerRequired || (outer != null && outer.awaitArmed(OUTER_TIMEOUT));
  }

  @Override
  public boolean awaitOuterWatchdogForRun() throws InterruptedException {
    // The permit has armed this guard, unless the job requires no fencing.
    return outer == null
        || !isArmed()
        || !(outerRequired || outer.isReady())
        || outer.awaitArmed(Duration.ofNanos(LOOK_EVERY_NANOS));
  }

  @Override
  public long beginNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || haltReason.get() != null
        ? 0
        : current.beginUntilNanos() - nanoTime.getAsLong();
  }

  @Override
  public long stopNanos() {
    Effect.WatchdogDeadlines current = deadlines;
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
    Effect.WatchdogDeadlines current = deadlines;
    return current != null && current.armed();
  }

  @Override
  public long remainingNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || haltReason.get() != null
        ? 0
        : current.killAtNanos() - nanoTime.getAsLong();
  }

  @Override
  public long haltNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || isHalting() ? 0 : current.haltAtNanos() - nanoTime.getAsLong();
  }

  /** Ends the thread and the timer. Call this only after the last resource has stopped. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    if (!isHalting()) {
      timer.close();
    }
  }

  private void run() {
    try {
      watch();
    } catch (Throwable e) {
      // Nothing may be active without a guard.
      endAfter(e);
    }
  }

  /** Halts even if the heap is too full for the first attempt. */
  private void endAfter(Throwable failure) {
    try {
      limitHalt();
    } catch (Throwable e) {
      // The timer keeps the deadline of the lease.
    }
    try {
      say(describe(WATCHDOG_FAILED, failure), 0);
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
    Effect.WatchdogDeadlines current = deadlines;
    if (lateNanos(current, nanoTime.getAsLong()) < 0) {
      return false;
    }
    boolean hadGrace = current != null && current.haltAtNanos() != current.killAtNanos();
    haltReason.compareAndSet(null, hadGrace ? GRACE_ENDS : LEASE_ENDS);
    limitHalt();
    return true;
  }

  private void watch() {
    while (!closed || haltReason.get() != null) {
      isLate();
      heap.touch();
      Effect.WatchdogDeadlines current = deadlines;
      long now = nanoTime.getAsLong();
      long late = lateNanos(current, now);
      Effect.Halt reason = haltReason.get();
      if (reason != null) {
        end(reason, late);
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
  private static long lateNanos(Effect.@Nullable WatchdogDeadlines deadlines, long now) {
    return deadlines == null || !deadlines.armed() ? -1 : now - deadlines.haltAtNanos();
  }

  private void end(Effect.Halt reason, long lateNanos) {
    try {
      say(reason, lateNanos);
    } finally {
      halter.halt(HALT_STATUS);
    }
  }

  /** If the JVM has no thread left for its last words, the companion says them. */
  private void say(Effect.Halt reason, long lateNanos) {
    if (!words.say(reason, lateNanos, throttled()) && outer != null) {
      killLater(outer, reason);
      try {
        var _ = outer.awaitArmed(Duration.ofNanos(wordNanos - Math.max(0, lateNanos)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
