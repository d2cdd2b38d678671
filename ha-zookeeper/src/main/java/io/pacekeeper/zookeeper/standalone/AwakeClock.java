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
 * A clock for a standalone node, whose monotonic time stands still while the JVM is paused, as by a
 * breakpoint, Ctrl-Z or a sleeping laptop. The lease and the timeouts therefore do not expire
 * during a pause. A thread reads the clock every 50 ms, and a gap of over 250 ms counts as a pause.
 * The clock skips pauses only while the node is alone in its cluster, because other nodes would see
 * its lease expire in real time.
 *
 * <p>The controller, the watchdog thread and the services' timers use this clock. Job schedules and
 * the application's own waits follow real time.
 *
 * <p>If a debugger suspends only one thread, the clock keeps running, because stopping it would
 * also stop the timers of all other services.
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
    Thread.ofPlatform()
        .name("ha-standalone-clock")
        .daemon()
        .start(new RestartingRunnable(() -> tickFor(watched)));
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
