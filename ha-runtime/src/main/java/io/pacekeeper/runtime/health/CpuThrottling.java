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
 * Detects whether a CPU limit has throttled this process recently, so that the message of a halt or
 * a kill can say so. "Recently" means within the length of one lease.
 *
 * <p>A background thread samples the kernel's counters and prepares the text, so that a halt needs
 * to read no file and allocate no memory. The watchdog thread and the node's loop cannot take the
 * samples, because they must not block on a file.
 *
 * <p>The thread is started only if the process has a CPU limit at startup.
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

  /** Finds the CPU limits of this process. Call {@link #start} to begin sampling them. */
  public CpuThrottling(String threadName, Duration lease) {
    this(threadName, lease, Path.of("/"));
  }

  CpuThrottling(String threadName, Duration lease, Path root) {
    this.limits = CpuLimit.ofThisProcess(root);
    this.leaseNanos = lease.toNanos();
    this.thread = Thread.ofPlatform().name(threadName).daemon().unstarted(this::run);
  }

  public void start() {
    start(thread);
  }

  /**
   * Stops the sampling once {@code halts} reports that the JVM is being halted. On a full heap,
   * each sample would trigger another garbage collection, and delay the halt.
   */
  public void endWhen(BooleanSupplier halts) {
    this.halts = halts;
  }

  void start(Thread watcher) {
    try {
      if (!limits.isEmpty()) {
        watcher.start();
      }
    } catch (OutOfMemoryError noThread) {
      // Without the thread, the message of a halt just does not mention throttling.
    }
  }

  /**
   * Returns a text that describes the recent CPU throttling, or an empty string if there was none.
   */
  public String finding() {
    return finding;
  }

  private void run() {
    while (!closed && !halts.getAsBoolean()) {
      try {
        look(System.nanoTime());
      } catch (OutOfMemoryError e) {
        // Keep the previous text until memory is available again.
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
    // Compare with the newest sample that is at least one lease old, and drop the older ones. That
    // sample may be much older than a lease, because throttling also delays this thread.
    Look first = looks.isEmpty() ? now : looks.removeFirst();
    while (!looks.isEmpty() && nanos - looks.getFirst().nanos() >= leaseNanos) {
      first = looks.removeFirst();
    }
    looks.addFirst(first);
    looks.addLast(now);
    finding = describe(first, now);
  }

  /** Describes the limit that has throttled the process most often between two samples. */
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
