package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.Deque;
import java.util.LinkedList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Provides the threads on which jobs run. Each run gets a new thread, so that it inherits no thread
 * locals from an earlier run.
 *
 * <p>A JVM starts threads one at a time, which would delay jobs that are due together. To hide that
 * delay, a run's thread is started while the run is being recorded in the store, and then waits for
 * its task. The thread is not started even earlier, before the due time, because the setting {@code
 * jobThreads} would then no longer limit the number of threads.
 *
 * <p>A waiting thread is handed its task directly, and is woken with {@code unpark}. With a shared
 * lock, the threads would wake up one after another, which takes milliseconds each on a busy
 * machine.
 */
final class RunThreads {
  /** How long a thread waits for a run that may never begin. */
  static final Duration KEEP_UNUSED = Duration.ofSeconds(2);

  private final ServiceTimer timer;
  private final Executor starter;
  private final Duration keepUnused;
  private volatile boolean closed;

  // Guarded by this. Threads wait for tasks in "parked", and tasks wait for threads in "waiting",
  // so at least one of the two queues is empty.
  // They are linked lists, because an ArrayDeque is left broken if the heap is full when it grows.
  @SuppressWarnings("JdkObsolete")
  private final Deque<Spare> parked = new LinkedList<>();

  @SuppressWarnings("JdkObsolete")
  private final Deque<Runnable> waiting = new LinkedList<>();

  private int toStart;

  /** The threads without a task, with those still to start. Never fewer than the waiting tasks. */
  private int unused;

  RunThreads(ServiceTimer timer, Executor starter, Duration keepUnused) {
    this.timer = timer;
    this.starter = starter;
    this.keepUnused = keepUnused;
  }

  /** Starts a thread in the background, for a run that is about to begin. */
  synchronized void prepare() {
    if (toStart == 0) {
      var _ = timer.schedule(Duration.ZERO, new RestartingRunnable(this::startAll));
    }
    toStart++;
    unused++;
  }

  /** Runs a task on an unused thread, as soon as there is one. */
  Future<?> submit(Runnable action) {
    FutureTask<Boolean> task = new FutureTask<>(action, true);
    LockSupport.unpark(assign(task));
    return task;
  }

  /**
   * Hands a task to a parked thread, and returns that thread so that the caller can wake it. If no
   * thread is parked, queues the task and returns null.
   */
  private synchronized @Nullable Thread assign(Runnable task) {
    Spare spare = parked.poll();
    if (spare != null) {
      unused--;
      spare.task = task;
      return spare.thread;
    }
    if (waiting.size() == unused) {
      prepare();
    }
    waiting.add(task);
    return null;
  }

  /** Ends the threads that find no task. */
  synchronized void close() {
    closed = true;
    parked.forEach(spare -> LockSupport.unpark(spare.thread));
  }

  private void startAll() {
    for (boolean more = true; more && !closed; more = countStarted() > 0) {
      starter.execute(new Spare());
    }
  }

  /** Returns how many are left to start. */
  private synchronized int countStarted() {
    return --toStart;
  }

  /** Gives a newly started thread the first queued task, or adds the thread to {@link #parked}. */
  private synchronized void arrive(Spare spare) {
    spare.thread = Thread.currentThread();
    spare.task = waiting.poll();
    if (spare.task == null) {
      parked.add(spare);
    } else {
      unused--;
    }
  }

  /** Removes a thread from {@link #parked}, unless it has just been given a task. */
  private synchronized void giveUp(Spare spare) {
    if (spare.task == null) {
      parked.remove(spare);
      unused--;
    }
  }

  /** A thread that is started in advance, waits for one task, and runs it. */
  private final class Spare implements Runnable {
    private @Nullable Thread thread;
    private volatile @Nullable Runnable task;

    @Override
    public void run() {
      awaitTask();
      if (task == null) {
        giveUp(this);
      }
      Runnable given = task;
      if (given != null) {
        // Clear any interrupt that arrived during the wait, because it was not meant for the run.
        Thread.interrupted();
        given.run();
      }
    }

    private void awaitTask() {
      long until = System.nanoTime() + keepUnused.toNanos();
      try {
        arrive(this);
        while (task == null && !closed && until - System.nanoTime() > 0) {
          // The flag would prevent the pause.
          Thread.interrupted();
          LockSupport.parkNanos(this, until - System.nanoTime());
        }
      } catch (OutOfMemoryError e) {
        // Stop waiting, but do not let the thread die: it may already have been given a task.
      }
    }
  }
}
