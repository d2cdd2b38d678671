package io.pacekeeper.zookeeper.standalone;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A clock whose monotonic time leaves out the pauses of the JVM while the node is alone, so that
 * neither its lease nor a timeout passes in them. A thread reads it often, so a gap is a pause.
 *
 * <p>A breakpoint, Ctrl-Z or a sleeping laptop causes such a pause. Schedules and the application's
 * own waits do not use this monotonic time, so it does not extend them.
 *
 * <p>The controller, the watchdog thread and the services' timers use this clock, and know nothing
 * of pauses. It does not stop for a single suspended thread, because all other services' timers
 * would stop, too.
 *
 * <p>With an endless lease or no watchdog instead, starts and stops would still time out, and a
 * second member could not join safely. Restarting the services after a pause would interrupt the
 * run that the developer is stepping through.
 *
 * <p>See {@code docs/design/zookeeper.md#breakpoints}.
 */
final class AwakeClock implements Clock {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The other JVMs that count the node's lease, by clocks that go on. */
  interface Rivals {
    /** Returns whether there may be one. */
    boolean exist();

    /** Returns whether one has taken the node's name. */
    boolean haveTakenOver();
  }

  private final LongSupplier system;

  // Guarded by this.
  private @Nullable Rivals rivals;
  private long readAtNanos;
  private long skippedNanos;

  AwakeClock(LongSupplier system) {
    this.system = system;
  }

  /** Leaves out pauses from now on. */
  synchronized void watch(Rivals watched) {
    Thread thread =
        new Thread(new RestartingRunnable(() -> tickFor(watched)), "ha-standalone-clock");
    thread.setDaemon(true);
    thread.start();
    readAtNanos = system.getAsLong();
    rivals = watched;
  }

  /** Counts all time from now on. */
  synchronized void unwatch() {
    rivals = null;
  }

  private void tickFor(Rivals watched) {
    while (tick(watched)) {
      Thread.interrupted();
      LockSupport.parkNanos(this, TICK_NANOS);
    }
  }

  private synchronized boolean tick(Rivals watched) {
    if (!watched.equals(rivals)) {
      return false;
    }
    nanoTime();
    // A JVM that waits for this node's name has no lease, so it shows only when it takes over.
    if (skippedNanos > 0 && watched.haveTakenOver()) {
      skippedNanos = 0;
    }
    return true;
  }

  /** Any thread may be the first to wake up, so each looks for the gap. */
  @Override
  public synchronized long nanoTime() {
    long now = system.getAsLong();
    if (now - readAtNanos > PAUSE_NANOS && rivals != null && !rivals.exist()) {
      skippedNanos += now - readAtNanos;
    }
    readAtNanos = now;
    return now - skippedNanos;
  }

  @Override
  public Moment now() {
    return new Moment(nanoTime(), Instant.now());
  }

  @Override
  public boolean skipsPauses() {
    return true;
  }
}
