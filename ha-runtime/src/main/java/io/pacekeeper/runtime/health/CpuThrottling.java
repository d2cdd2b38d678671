package io.pacekeeper.runtime.health;

import io.pacekeeper.api.internal.ToolApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Tells whether a CPU limit has throttled this process during the last lease. A thread compares the
 * kernel's counters with those of a lease ago, and keeps the words ready, so that a halt or a kill
 * reads no file and needs no heap for them. No other thread of the node could do that: the guard
 * and the loop must not wait for a file, and the others run the application's code.
 *
 * <p>The thread exists only in a process that has a limit at the start.
 */
@ToolApi
public final class CpuThrottling implements AutoCloseable {
  private static final int LOOKS_PER_LEASE = 16;

  private record Look(long nanos, Map<CpuLimit, CpuLimit.Reading> readings) {}

  private final List<CpuLimit> limits;
  private final long leaseNanos;
  private final Deque<Look> looks = new ArrayDeque<>();
  private final Thread thread;
  private volatile String finding = "";
  private volatile boolean closed;
  private volatile BooleanSupplier halts = () -> false;

  /** Finds the limits of this process. {@link #start} begins to watch them. */
  public CpuThrottling(String threadName, Duration lease) {
    this(threadName, lease, Path.of("/"));
  }

  CpuThrottling(String threadName, Duration lease, Path root) {
    this.limits = CpuLimit.ofThisProcess(root);
    this.leaseNanos = lease.toNanos();
    this.thread = new Thread(this::run, threadName);
    thread.setDaemon(true);
  }

  public void start() {
    start(thread);
  }

  /** Ends the looks once this is true, because on a full heap each would stop the JVM again. */
  public void endWhen(BooleanSupplier halts) {
    this.halts = halts;
  }

  void start(Thread watcher) {
    try {
      if (!limits.isEmpty()) {
        watcher.start();
      }
    } catch (OutOfMemoryError noThread) {
      // The reason of a halt then lacks this detail.
    }
  }

  /** Returns a clause that names the limit, or nothing if it has not throttled the process. */
  public String finding() {
    return finding;
  }

  private void run() {
    while (!closed && !halts.getAsBoolean()) {
      try {
        look(System.nanoTime());
      } catch (OutOfMemoryError e) {
        // The last finding stays until memory is free.
      }
      Thread.interrupted(); // The flag would prevent the wait.
      LockSupport.parkNanos(this, leaseNanos / LOOKS_PER_LEASE);
    }
  }

  void look(long nanos) {
    Look now = new Look(nanos, new HashMap<>());
    for (CpuLimit limit : limits) {
      CpuLimit.Reading reading = limit.read();
      if (reading != null) {
        now.readings().put(limit, reading);
      }
    }
    // A starved thread may have missed most of the lease, so keep one look from before it.
    Look first = looks.isEmpty() ? now : looks.removeFirst();
    while (!looks.isEmpty() && nanos - looks.getFirst().nanos() >= leaseNanos) {
      first = looks.removeFirst();
    }
    looks.addFirst(first);
    looks.addLast(now);
    finding = describe(first, now);
  }

  /** Names the limit that has throttled most often. */
  private String describe(Look first, Look last) {
    String text = "";
    long most = 0;
    for (CpuLimit limit : limits) {
      CpuLimit.Reading from = first.readings().get(limit);
      CpuLimit.Reading to = last.readings().get(limit);
      if (from != null && to != null && to.throttled() - from.throttled() > most) {
        most = to.throttled() - from.throttled();
        text =
            "its CPU limit of %s cores has throttled it in %s of the last %s scheduling periods"
                .formatted(
                    Math.round(to.cores() * 1000) / 1000.0, most, to.periods() - from.periods());
      }
    }
    return text;
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
