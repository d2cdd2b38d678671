package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads for the runs of jobs. Each thread executes only one run, so that no run inherits
 * thread locals.
 *
 * <p>A JVM starts threads one at a time, and waits until each has been scheduled. That would delay
 * jobs that are due together, so a run's thread can be started early, while the store is confirming
 * that run.
 *
 * <p>The thread is never started before the due time, because {@code jobThreads} would then not
 * limit the number of threads.
 */
final class RunThreads {
  /** How long a thread waits for a run that may never begin. */
  private static final Duration KEEP_UNUSED = Duration.ofSeconds(2);

  private final ServiceTimer timer;
  private final Executor starter;
  private volatile boolean closed;

  // Guarded by this.
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private int toStart;

  /** The threads without a task, with those still to start. Never fewer than the waiting tasks. */
  private int unused;

  RunThreads(ServiceTimer timer, Executor starter) {
    this.timer = timer;
    this.starter = starter;
  }

  /** Starts a thread in the background, for a run that is about to begin. */
  synchronized void prepare() {
    if (toStart == 0) {
      var unusedTask = timer.schedule(Duration.ZERO, new RestartingRunnable(this::startAll));
    }
    toStart++;
    unused++;
  }

  /** Runs a task on an unused thread, as soon as there is one. */
  synchronized Future<?> submit(Runnable action) {
    if (waiting.size() == unused) {
      prepare();
    }
    FutureTask<Boolean> task = new FutureTask<>(action, true);
    waiting.add(task);
    notify();
    return task;
  }

  /** Ends the threads that find no task. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  private void startAll() {
    for (boolean more = true; more && !closed; more = countStarted() > 0) {
      starter.execute(this::runOne);
    }
  }

  /** Returns how many are left to start. */
  private synchronized int countStarted() {
    return --toStart;
  }

  private void runOne() {
    Runnable task = awaitTask();
    if (task != null) {
      task.run();
    }
  }

  private synchronized @Nullable Runnable awaitTask() {
    long until = System.nanoTime() + KEEP_UNUSED.toNanos();
    try {
      while (waiting.isEmpty() && !closed && until - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
      }
    } catch (InterruptedException | OutOfMemoryError e) {
      // Either only ends the wait, because a task may count on this thread.
    }
    unused--;
    return waiting.poll();
  }
}
