package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/**
 * The timer of one activation. It tracks its tasks, so that they end with the activation: after the
 * stop method, the node {@linkplain #close closes} the timer and waits for the running tasks.
 */
public final class ActivationTimer implements ServiceTimer {
  private static final int FIRST_SWEEP = 16;

  private final ServiceTimer timer;
  private final WatchedTask.Failures failures;

  // Guarded by this.
  private final Map<Object, Future<?>> waiting = new HashMap<>();
  private final Map<Thread, CompletableFuture<Boolean>> running = new HashMap<>();
  private int sweepAt = FIRST_SWEEP;
  private boolean closed;

  /** Creates a timer whose tasks run on the node's timer, or on that of an enclosing activation. */
  public ActivationTimer(ServiceTimer timer, WatchedTask.Failures failures) {
    this.timer = timer;
    this.failures = failures;
  }

  /** Returns the node's timer behind that of an activation, for tasks that no stop waits for. */
  public static ServiceTimer ofNode(Activation activation) {
    return innermost(activation.timer());
  }

  private static ServiceTimer innermost(ServiceTimer timer) {
    return timer instanceof ActivationTimer own ? innermost(own.timer) : timer;
  }

  /** Cancels the tasks that have not begun, and every task that is scheduled from now on. */
  public synchronized void close() {
    closed = true;
    waiting.values().forEach(task -> task.cancel(false));
    waiting.clear();
  }

  /**
   * Accepts tasks again after {@link #close}. The node may call the stop method a second time, and
   * that call must be able to use the timer too.
   */
  public synchronized void reopen() {
    closed = false;
  }

  /** Returns the threads of the tasks that run now. */
  public synchronized List<Thread> running() {
    return List.copyOf(running.keySet());
  }

  /**
   * Returns a {@code CompletionStage} that completes when each task that is running now has ended
   * or has been passed to {@link #giveUp}.
   */
  public synchronized CompletionStage<?> endOfRunning() {
    return CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new));
  }

  /** Waits for the tasks that run now. Returns false if the timeout passes first. */
  public boolean awaitRunning(Duration timeout) throws InterruptedException {
    return await(endOfRunning(), timeout);
  }

  /**
   * Interrupts the running tasks. Holding the lock ensures that no thread has finished its task and
   * begun unrelated work when the interrupt arrives.
   */
  public synchronized void interruptRunning() {
    running.keySet().forEach(Thread::interrupt);
  }

  /**
   * Tracks a thread like a running task, until {@link #giveUp}. If this timer wraps the timer of
   * another activation, that timer tracks the thread too.
   */
  public synchronized void adopt(Thread task) {
    running.put(task, new CompletableFuture<>());
    if (timer instanceof ActivationTimer enclosing) {
      enclosing.adopt(task);
    }
  }

  /**
   * Stops tracking a running task, so that no stop waits for it. If this timer wraps the timer of
   * another activation, that timer stops tracking the task too.
   */
  public void giveUp(Thread task) {
    forget(task);
    if (timer instanceof ActivationTimer enclosing) {
      enclosing.giveUp(task);
    }
  }

  @Override
  public Future<?> schedule(Duration delay, Runnable task) {
    return new WatchedTask(Objects.requireNonNull(task, "task"), innermost(timer), failures)
        .scheduleWith(watched -> track(delay, watched));
  }

  private synchronized Future<?> track(Duration delay, Runnable task) {
    if (closed) {
      Future<?> never = new CompletableFuture<>();
      never.cancel(false);
      return never;
    }
    if (waiting.size() >= sweepAt) {
      // Purge the tasks that the service has cancelled. Cancelling does not notify this class.
      waiting.values().removeIf(Future::isDone);
      sweepAt = FIRST_SWEEP + 2 * waiting.size();
    }
    Object key = new Object();
    Runnable tracked = () -> run(key, task);
    // An enclosing timer only tracks the task, so that an exception is reported once.
    Future<?> scheduled =
        timer instanceof ActivationTimer enclosing
            ? enclosing.track(delay, tracked)
            : timer.schedule(delay, tracked);
    waiting.put(key, scheduled);
    return scheduled;
  }

  private void run(Object key, Runnable task) {
    if (begin(key)) {
      try {
        task.run();
      } finally {
        forget(Thread.currentThread());
      }
    }
  }

  /**
   * Marks a task as running. Returns false if {@link #close} has cancelled the task after the
   * underlying timer had already given it a thread.
   */
  private synchronized boolean begin(Object key) {
    if (waiting.remove(key) == null) {
      return false;
    }
    running.put(Thread.currentThread(), new CompletableFuture<>());
    return true;
  }

  private void forget(Thread task) {
    CompletableFuture<Boolean> end;
    synchronized (this) {
      end = running.remove(task);
    }
    if (end != null) {
      end.complete(true);
    }
  }

  @Override
  public Instant now() {
    return timer.now();
  }

  @Override
  public long nanoTime() {
    return timer.nanoTime();
  }

  @Override
  public boolean await(CompletionStage<?> stage, Duration timeout) throws InterruptedException {
    return timer.await(stage, timeout);
  }
}
