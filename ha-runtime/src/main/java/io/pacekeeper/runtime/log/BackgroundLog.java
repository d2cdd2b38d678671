package io.pacekeeper.runtime.log;

import io.pacekeeper.api.internal.ToolApi;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A logger that never waits, for the code that keeps the lease. The application's log can block, as
 * when nobody reads its standard output. One thread writes the lines in order, and exists only
 * while there are some. Lines that do not fit into the queue are dropped and counted.
 */
@ToolApi
public final class BackgroundLog {
  static final int CAPACITY = 1_000;

  private static final SafeLog LOG = new SafeLog(BackgroundLog.class);
  private static final BlockingQueue<Runnable> LINES = new ArrayBlockingQueue<>(CAPACITY);
  private static final AtomicBoolean WRITING = new AtomicBoolean();
  private static final AtomicLong DROPPED = new AtomicLong();

  private final SafeLog log;

  public BackgroundLog(Class<?> owner) {
    this.log = new SafeLog(owner);
  }

  public void debug(String format, @Nullable Object... arguments) {
    try {
      add(() -> log.debug(format, arguments));
    } catch (VirtualMachineError e) {
      DROPPED.incrementAndGet();
    }
  }

  public void info(String format, @Nullable Object... arguments) {
    try {
      add(() -> log.info(format, arguments));
    } catch (VirtualMachineError e) {
      DROPPED.incrementAndGet();
    }
  }

  public void warn(String format, @Nullable Object... arguments) {
    try {
      add(() -> log.warn(format, arguments));
    } catch (VirtualMachineError e) {
      DROPPED.incrementAndGet();
    }
  }

  public void error(String format, @Nullable Object... arguments) {
    try {
      add(() -> log.error(format, arguments));
    } catch (VirtualMachineError e) {
      DROPPED.incrementAndGet();
    }
  }

  /** Like {@link SafeLog#attempt}. */
  public void attempt(String what, Runnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      error("failed to {}", what, e);
    }
  }

  private static void add(Runnable line) {
    if (!LINES.offer(line)) {
      DROPPED.incrementAndGet();
    }
    if (WRITING.compareAndSet(false, true)) {
      try {
        Thread.ofPlatform().name("ha-log").daemon().start(BackgroundLog::write);
      } catch (Throwable noThread) {
        // The line may be the only word of this shortage.
        write();
      }
    }
  }

  private static void write() {
    do {
      try {
        for (Runnable line = LINES.poll(); line != null; line = LINES.poll()) {
          line.run();
        }
        long dropped = DROPPED.getAndSet(0);
        if (dropped > 0) {
          LOG.warn("{} lines were dropped: the log is too slow, or the heap was full", dropped);
        }
      } finally {
        WRITING.set(false);
      }
    } while (!LINES.isEmpty() && WRITING.compareAndSet(false, true));
  }
}
