package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads for the runs of jobs. Each thread executes only one run, so that no run inherits
 * thread locals.
 *
 * <p>A JVM starts threads one at a time, and waits until each has been scheduled. That would delay
 * jobs that are due together. A run first has to be recorded in the store anyway, so its thread can
 * be started during that write.
 *
 * <p>Each waiting thread is woken directly, and finds its task without a lock. Threads that wait on
 * one monitor would wake each other in turn, which takes milliseconds each on a busy machine.
 *
 * <p>The thread is never started before the due time, because {@code jobThreads} would then not
 * limit the number of threads.
 */
final class RunThreads {
  /** How long a thread waits for a run that may never begin. */
  static final Duration KEEP_UNUSED = Duration.ofSeconds(2);

  private final ServiceTimer timer;
  private final Executor starter;
  private final Duration keepUnused;
  private volatile boolean closed;

  // Guarded by this. One of the two queues is always empty.
  private final Deque<Spare> parked = new ArrayDeque<>();
  private final Deque<Runnable> waiting = new ArrayDeque<>();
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
      var unusedTask = timer.schedule(Duration.ZERO, new RestartingRunnable(this::startAll));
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

  /** Returns the thread to wake, or null if the task has to wait for one that starts. */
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

  /** Gives the calling thread a task that waits, or else lists it for the next one. */
  private synchronized void arrive(Spare spare) {
    spare.thread = Thread.currentThread();
    spare.task = waiting.poll();
    if (spare.task == null) {
      parked.add(spare);
    } else {
      unused--;
    }
  }

  /** Takes a thread off the list, unless it has just got a task. */
  private synchronized void giveUp(Spare spare) {
    if (spare.task == null) {
      parked.remove(spare);
      unused--;
    }
  }

  /** The work of one thread, which may begin before it has a task. */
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
        // An interrupt of the waiting thread was not meant for the run.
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
        // This only ends the wait, because a task may count on this thread.
      }
    }
  }
}
