package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool of threads that call the application's code. It has a maximum size, and idle threads end
 * after a while.
 *
 * <p>Only one thread is woken at a time. If it finds more than one task, it wakes the next thread
 * before it begins. Blocking tasks thus soon have a thread each, while threads that are already
 * awake run most of hundreds of short tasks. For such tasks, waking a thread would take longer than
 * the task itself.
 */
public final class OperationThreads implements TaskThreads, AutoCloseable {
  private static final BackgroundLog LOG = new BackgroundLog(OperationThreads.class);

  private final String cluster;
  private final long keepIdleNanos;
  private final Consumer<? super Thread> starter;
  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();

  /** The waiting tasks. Guarded by the lock, like all fields below. */
  private final Deque<Runnable> waiting = new ArrayDeque<>();

  /** A task that goes before all others, or null. */
  private @Nullable Runnable check;

  /** The idle threads, most recently used last. */
  private final Deque<OperationThread> idle = new ArrayDeque<>();

  /** The thread that was woken and has not taken a task yet. */
  private @Nullable OperationThread called;

  /** Created when a service first needs it. */
  private volatile @Nullable SystemTimer timer;

  private int limit;
  private int alive;
  private int made;
  private boolean closed;

  public OperationThreads(String cluster, int limit, Duration keepIdle) {
    this(cluster, limit, keepIdle, Thread::start, System::nanoTime);
  }

  /** Creates a pool whose timer goes by the node's monotonic clock. */
  public OperationThreads(String cluster, int limit, Duration keepIdle, LongSupplier nanoTime) {
    this(cluster, limit, keepIdle, Thread::start, nanoTime);
  }

  /** Creates a pool whose threads start in another way, for tests in which that fails. */
  OperationThreads(String cluster, int limit, Duration keepIdle, Consumer<? super Thread> starter) {
    this(cluster, limit, keepIdle, starter, System::nanoTime);
  }

  private OperationThreads(
      String cluster,
      int limit,
      Duration keepIdle,
      Consumer<? super Thread> starter,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.cluster = cluster;
    this.limit = limit;
    this.keepIdleNanos = keepIdle.toNanos();
    this.starter = starter;
  }

  /** Runs a task as soon as a thread is free. */
  @Override
  public void execute(Runnable action) {
    OperationThread fresh;
    lock.lock();
    try {
      if (closed) {
        throw new RejectedExecutionException("the operation threads are closed");
      }
      waiting.addLast(action);
      fresh = call();
    } finally {
      lock.unlock();
    }
    try {
      begin(fresh);
    } catch (Throwable e) {
      if (!isLeftToOthers(action)) {
        throw e;
      }
      LOG.error("an operation thread could not be started", e);
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>If all threads are busy and the pool has its maximum size, the caller runs the check itself,
   * because the running tasks have timeouts of their own.
   */
  @Override
  public void check(Runnable action) {
    OperationThread fresh = null;
    boolean first = false;
    boolean allAtWork;
    lock.lock();
    try {
      allAtWork = alive >= limit && idle.isEmpty() && called == null;
      if (!allAtWork && !closed) {
        first = check == null;
        check = action;
        fresh = call();
      }
    } finally {
      lock.unlock();
    }
    if (allAtWork) {
      action.run();
      return;
    }
    try {
      begin(fresh);
    } catch (Throwable e) {
      if (first) {
        LOG.error("an operation thread could not be started", e);
      }
    }
  }

  @Override
  public void resizeBy(int difference) {
    lock.lock();
    try {
      limit += difference;
    } finally {
      lock.unlock();
    }
  }

  /** Starts a thread for one task. It belongs to this pool, but does not count for its size. */
  void startAlone(Runnable task) {
    starter.accept(new OperationThread(this, "ha-" + cluster + "-operation-run", task));
  }

  /** Returns whether existing threads will run the task, or have begun it. */
  private boolean isLeftToOthers(Runnable action) {
    lock.lock();
    try {
      return alive > 0 || !waiting.remove(action);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public SystemTimer timer() {
    lock.lock();
    try {
      SystemTimer own = timer;
      if (own == null) {
        own = new SystemTimer(cluster, Duration.ofNanos(keepIdleNanos), starter, nanoTime);
        timer = own;
        if (closed) {
          own.close();
        }
      }
      return own;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Executor of(Effect.RunOperation operation) {
    return operation.callback() instanceof Callback.LongStop ? timer().threads() : this;
  }

  /** Returns whether the calling thread belongs to this pool or its timer. */
  public boolean isCurrent() {
    SystemTimer own = timer;
    return ProxyThread.currentPrincipal() instanceof OperationThread thread
        && (thread.owner == this || (own != null && thread.owner == own.threads()));
  }

  /** Ends the threads when they have no more tasks. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      SystemTimer own = timer;
      if (own != null) {
        own.close();
      }
      idle.forEach(thread -> thread.call.signal());
    } finally {
      lock.unlock();
    }
  }

  /** Wakes an idle thread if one is needed, or returns a new one that the caller must start. */
  private @Nullable OperationThread call() {
    if (!isWork() || called != null) {
      return null;
    }
    OperationThread thread = idle.pollLast();
    if (thread != null) {
      called = thread;
      thread.call.signal();
      return null;
    }
    if (alive >= limit) {
      return null; // The next thread that is free takes it.
    }
    made++;
    called = new OperationThread(this, "ha-" + cluster + "-operation-" + made);
    alive++;
    return called;
  }

  private void begin(@Nullable OperationThread fresh) {
    if (fresh == null) {
      return;
    }
    boolean started = false;
    try {
      starter.accept(fresh);
      started = true;
    } finally {
      if (!started) {
        lock.lock();
        try {
          called = null;
          alive--;
        } finally {
          lock.unlock();
        }
      }
    }
  }

  /** The main loop of each thread. */
  private void work(OperationThread self) {
    for (Runnable action = next(self); action != null; action = next(self)) {
      try {
        action.run();
      } catch (Throwable e) {
        LOG.error("a task of an operation thread failed", e);
      }
      // An interrupt of that task must not reach the next one.
      Thread.interrupted();
    }
  }

  /** Waits for the next task. Returns null if the thread should end. */
  private @Nullable Runnable next(OperationThread self) {
    Runnable action = null;
    OperationThread fresh = null;
    lock.lock();
    try {
      if (called == self) {
        called = null;
      }
      while (action == null && awaitWork(self)) {
        action = takeWork();
      }
      if (action == null) {
        alive--;
        return null;
      }
      fresh = callIfPossible();
    } finally {
      lock.unlock();
    }
    try {
      begin(fresh);
    } catch (Throwable e) {
      // The pool has fewer threads than it may have, but this one works.
      LOG.error("an operation thread could not be started", e);
    }
    return action;
  }

  /** Like {@link #call}, for a thread that has taken a task and must not lose it. */
  private @Nullable OperationThread callIfPossible() {
    try {
      return call();
    } catch (OutOfMemoryError e) {
      return null;
    }
  }

  private boolean isWork() {
    return check != null || !waiting.isEmpty();
  }

  private @Nullable Runnable takeWork() {
    Runnable action = check;
    check = null;
    return action == null ? waiting.pollFirst() : action;
  }

  /** Waits for a task. Returns false if the thread has been idle for too long. */
  private boolean awaitWork(OperationThread self) {
    long left = keepIdleNanos;
    while (!isWork()) {
      if (closed || left <= 0) {
        return false;
      }
      idle.addLast(self);
      try {
        left = self.call.awaitNanos(left);
      } catch (InterruptedException e) {
        // The interrupt was meant for a task that has already returned.
        LOG.debug("an idle operation thread was interrupted", e);
      } finally {
        idle.remove(self);
        if (called == self) {
          called = null;
        }
      }
    }
    return true;
  }

  private static final class OperationThread extends Thread {
    private final OperationThreads owner;
    private final Condition call;

    /** The pool counts this thread until its work returns, so it must not die. */
    private final Runnable work;

    private OperationThread(OperationThreads owner, String name) {
      super(name);
      this.owner = owner;
      this.call = owner.lock.newCondition();
      this.work = new RestartingRunnable(() -> owner.work(this));
      setDaemon(true);
    }

    private OperationThread(OperationThreads owner, String name, Runnable task) {
      super(null, null, name, 0, /* inheritThreadLocals= */ false);
      this.owner = owner;
      this.call = owner.lock.newCondition();
      this.work = task;
      setDaemon(true);
      // A thread that inherits no thread locals gets the system class loader.
      setContextClassLoader(currentThread().getContextClassLoader());
    }

    @Override
    public void run() {
      work.run();
    }
  }
}
