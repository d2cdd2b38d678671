package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The timer of a node's services in real time. One thread waits for all tasks, while there are any.
 */
public final class SystemTimer implements ServiceTimer, AutoCloseable {
  private final OperationThreads threads;
  private final RunThreads runs;
  private final String name;
  private final long keepIdleNanos;
  private final Consumer<? super Thread> starter;
  private final LongSupplier clock;
  private final long origin;

  // Guarded by this.
  private final NavigableSet<Task> waiting =
      new TreeSet<>(
          Comparator.<Task>comparingLong(task -> task.dueNanos)
              .thenComparingLong(task -> task.number));
  private long made;
  private boolean watched;
  private boolean closed;

  private final class Task extends FutureTask<Boolean> {
    final long dueNanos;
    final long number;

    Task(Runnable action, long dueNanos, long number) {
      super(action, true);
      this.dueNanos = dueNanos;
      this.number = number;
    }

    @Override
    protected void done() {
      if (isCancelled()) {
        synchronized (SystemTimer.this) {
          waiting.remove(this);
        }
      }
    }
  }

  /**
   * Creates a timer.
   *
   * @param starter starts its threads
   */
  public SystemTimer(String cluster, Duration keepIdle, Consumer<? super Thread> starter) {
    this(cluster, keepIdle, starter, System::nanoTime);
  }

  SystemTimer(
      String cluster, Duration keepIdle, Consumer<? super Thread> starter, LongSupplier clock) {
    this.clock = clock;
    this.origin = clock.getAsLong();
    this.threads = new OperationThreads(cluster + "-timed", Integer.MAX_VALUE, keepIdle, starter);
    this.name = "ha-" + cluster + "-service-timer";
    this.keepIdleNanos = keepIdle.toNanos();
    this.starter = starter;
    this.runs = new RunThreads(this, threads::startAlone, RunThreads.KEEP_UNUSED);
  }

  OperationThreads threads() {
    return threads;
  }

  RunThreads runs() {
    return runs;
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public long nanoTime() {
    return clock.getAsLong() - origin;
  }

  @Override
  public synchronized Future<?> schedule(Duration delay, Runnable action) {
    Task task = new Task(action, nanoTime() + nanos(delay), ++made);
    if (closed) {
      task.cancel(false);
      return task;
    }
    if (!watched) {
      Thread thread =
          Thread.ofPlatform().name(name).daemon().unstarted(new RestartingRunnable(this::watch));
      starter.accept(thread);
      watched = true;
    }
    waiting.add(task);
    if (waiting.first() == task) {
      notifyAll();
    }
    return task;
  }

  private static long nanos(Duration time) {
    return time.isNegative() ? 0 : Durations.atMostTenYears(time).toNanos();
  }

  private synchronized void watch() {
    long idleUntil = nanoTime() + keepIdleNanos;
    while (!closed && (!waiting.isEmpty() || nanoTime() < idleUntil)) {
      long left = (waiting.isEmpty() ? idleUntil : waiting.first().dueNanos) - nanoTime();
      if (left <= 0 && !waiting.isEmpty()) {
        // In this order, so that a task for which there is no thread is tried again.
        threads.execute(waiting.first());
        waiting.pollFirst();
        idleUntil = nanoTime() + keepIdleNanos;
      } else {
        try {
          TimeUnit.NANOSECONDS.timedWait(this, left);
        } catch (InterruptedException e) {
          // Only close ends this thread.
        }
      }
    }
    watched = false;
  }

  @Override
  public boolean await(CompletionStage<?> stage, Duration timeout) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    stage.whenComplete((value, failure) -> done.countDown());
    long until = nanoTime() + nanos(timeout);
    while (!done.await(until - nanoTime(), TimeUnit.NANOSECONDS)) {
      // The node's clock may have stood still.
      if (nanoTime() >= until) {
        return false;
      }
    }
    return true;
  }

  /** Cancels the tasks that are not due yet. */
  @Override
  public void close() {
    // Without this lock, which the threads of runs take while they hold their own.
    runs.close();
    cancelAll();
  }

  private synchronized void cancelAll() {
    closed = true;
    List.copyOf(waiting).forEach(task -> task.cancel(false));
    threads.close();
    notifyAll();
  }
}
