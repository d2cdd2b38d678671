package io.pacekeeper.runtime.thread;

import io.pacekeeper.runtime.log.BackgroundLog;
import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps an essential thread of a node alive: if the wrapped work throws any exception or error, it
 * is run again, until it returns normally. Create this object in advance and not in a {@code catch}
 * block, because the heap may be full by then.
 *
 * <p>See {@code docs/design/zookeeper.md#dead-threads}.
 */
public final class RestartingRunnable implements Runnable {
  private static final BackgroundLog LOG = new BackgroundLog(RestartingRunnable.class);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long LOG_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int SPARE_BYTES = 256 * 1024;

  private final Runnable work;

  /**
   * Wraps the work.
   *
   * @param work must be able to go on from wherever it has failed
   */
  public RestartingRunnable(Runnable work) {
    this.work = work;
  }

  /**
   * Throws an {@link OutOfMemoryError} if the heap is full. Call it before work that should not
   * fail halfway: a class whose initializer has failed stays unusable.
   */
  @SuppressWarnings("ReachabilityFenceUsage") // It only keeps the compiler from dropping the array.
  public static void requireMemory() {
    Reference.reachabilityFence(new byte[SPARE_BYTES]);
  }

  @Override
  public void run() {
    Throwable failure = null;
    long logAt = System.nanoTime();
    while (true) {
      try {
        if (failure != null) {
          // The flag would prevent the pause.
          Thread.interrupted();
          LockSupport.parkNanos(this, PAUSE_NANOS);
          requireMemory();
          if (System.nanoTime() - logAt >= 0) {
            logAt = System.nanoTime() + LOG_EVERY_NANOS;
            LOG.error(
                "the thread {} failed, and goes on", Thread.currentThread().getName(), failure);
          }
          failure = null;
        }
        work.run();
        return;
      } catch (Throwable e) {
        failure = failure == null ? e : failure;
      }
    }
  }
}
