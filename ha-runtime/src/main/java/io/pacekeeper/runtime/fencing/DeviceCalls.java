package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls fencing devices on a pool of threads. Calls beyond the limit wait in order. A call that
 * exceeds its timeout is interrupted, and its result is unknown. Calls that ignore the interrupt do
 * not count towards the limit, but their number is limited, too. For example, with a limit of 16, a
 * 17th call waits for a thread, and once 16 calls hang, each new call fails at once. Idle threads
 * end after a while.
 */
public final class DeviceCalls implements AutoCloseable {
  private static final SafeLog LOG = new SafeLog(DeviceCalls.class);

  /** The delay before a waiting call is started again after the JVM could not create a thread. */
  private static final Duration THREAD_RETRY_DELAY = Duration.ofMillis(100);

  private final String cluster;
  private final int limit;
  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor timer;
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * The calls that wait for a thread. The lock guards this queue, {@code running}, {@code hung},
   * {@code closed} and the state of each call.
   */
  private final Deque<Call> waiting = new ArrayDeque<>();

  /** The calls that have a thread and no result. */
  private final Set<Call> running = new HashSet<>();

  /** The number of calls that timed out and still occupy a thread. */
  private int hung;

  private boolean closed;

  private volatile Consumer<Throwable> errorListener = e -> LOG.error("a fencing thread failed", e);

  public DeviceCalls(String cluster, int limit, Duration keepIdle) {
    this.cluster = cluster;
    this.limit = limit;
    AtomicInteger count = new AtomicInteger();
    String prefix = "ha-" + cluster + "-fencing-";
    this.threads =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            keepIdle.toNanos(),
            TimeUnit.NANOSECONDS,
            new SynchronousQueue<>(),
            work -> new DeviceThread(this, work, prefix + count.incrementAndGet()));
    this.timer =
        new ScheduledThreadPoolExecutor(1, work -> new DeviceThread(this, work, prefix + "timer"));
    timer.setKeepAliveTime(keepIdle.toNanos(), TimeUnit.NANOSECONDS);
    timer.allowCoreThreadTimeOut(true);
    timer.setRemoveOnCancelPolicy(true);
  }

  /**
   * Sets the listener for errors that a fencing thread throws outside the code of a device. Such an
   * error may lose the result of a call or a device's next health check, so the node cannot go on.
   */
  public void whenBroken(Consumer<Throwable> listener) {
    errorListener = listener;
  }

  /** The code that calls a fencing device and returns the device's result. */
  @FunctionalInterface
  interface Body {
    FencingResult run() throws Exception;
  }

  /**
   * Calls a device as soon as a thread is free.
   *
   * @param what a description of the call, for people
   * @param timeout the timeout from now on, which includes waiting for a thread
   * @param answer receives the result exactly once, after this method has returned
   */
  Call call(String what, Body body, Duration timeout, Consumer<? super FencingResult> answer) {
    Call call = new Call(what, body, answer);
    lock.lock();
    try {
      if (closed) {
        call.answered = true;
      } else if (hung >= limit) {
        call.answered = true;
        String reason = hung + " calls ignore their timeouts and occupy all fencing threads";
        after(Duration.ZERO, () -> answer.accept(FencingResult.failed(reason)));
      } else {
        String reason = "it timed out after " + timeout.toMillis() + " ms";
        call.timeoutTask = schedule(timeout, () -> call.giveUp(reason));
        waiting.add(call);
        beginNext();
      }
    } finally {
      lock.unlock();
    }
    return call;
  }

  /** Runs a short action after a delay, unless this object is closed by then. */
  void after(Duration delay, Runnable action) {
    lock.lock();
    try {
      if (!closed) {
        var _ = schedule(delay, action);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the calling thread belongs to this pool. */
  public boolean isCurrent() {
    return Thread.currentThread() instanceof DeviceThread thread && thread.owner == this;
  }

  /** Interrupts all calls. Afterwards no call begins and no result is delivered. */
  @Override
  public void close() {
    List<Call> open;
    lock.lock();
    try {
      closed = true;
      open = new ArrayList<>(running);
      open.addAll(waiting);
    } finally {
      lock.unlock();
    }
    open.forEach(call -> call.cancel("this node has left"));
    threads.shutdown();
    timer.shutdownNow();
  }

  private ScheduledFuture<?> schedule(Duration delay, Runnable action) {
    Runnable guarded =
        () -> {
          try {
            action.run();
          } catch (RuntimeException e) {
            LOG.error("cluster={} a timer for a fencing device failed", cluster, e);
          } catch (Error e) {
            errorListener.accept(e);
          }
        };
    return timer.schedule(guarded, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Starts waiting calls up to the limit. The caller holds the lock. */
  private void beginNext() {
    while (!closed && running.size() < limit && !waiting.isEmpty()) {
      Call next = waiting.element();
      try {
        threads.execute(next::run);
      } catch (OutOfMemoryError noThread) {
        after(THREAD_RETRY_DELAY, this::retryBeginNext);
        return;
      }
      running.add(waiting.remove());
    }
  }

  private void retryBeginNext() {
    lock.lock();
    try {
      beginNext();
    } finally {
      lock.unlock();
    }
  }

  /** One call of a fencing device, from the wait for a thread until the result is delivered. */
  final class Call {
    private final String what;
    private final Body body;
    private final Consumer<? super FencingResult> answer;
    private @Nullable ScheduledFuture<?> timeoutTask;
    private @Nullable Thread thread;
    private boolean answered;
    private volatile boolean cancelled;

    private Call(String what, Body body, Consumer<? super FencingResult> answer) {
      this.what = what;
      this.body = body;
      this.answer = answer;
    }

    /**
     * Interrupts a call whose answer is no longer needed. A late return of a cancelled call is
     * logged only at DEBUG, because the device is not at fault.
     */
    void cancel(String reason) {
      if (!isAnswered()) {
        cancelled = true;
      }
      giveUp(reason);
    }

    /**
     * Interrupts the call and reports an unknown result. Does nothing if the call already has a
     * result.
     */
    private void giveUp(String reason) {
      String detail = reason;
      lock.lock();
      try {
        if (answered) {
          return;
        }
        answer();
        if (waiting.remove(this)) {
          detail += " and did not begin because all fencing threads were busy";
        } else {
          running.remove(this);
          hung++;
          if (thread != null) {
            thread.interrupt();
          }
          beginNext();
        }
      } finally {
        lock.unlock();
      }
      answer.accept(FencingResult.unknown(detail));
    }

    boolean isAnswered() {
      lock.lock();
      try {
        return answered;
      } finally {
        lock.unlock();
      }
    }

    private void run() {
      FencingResult result =
          begins() ? perform() : FencingResult.unknown("it was interrupted before it began");
      if (returned()) {
        answer.accept(result);
      } else if (cancelled) {
        LOG.debug("cluster={} {} was not needed any more, and has returned", cluster, what);
      } else {
        LOG.warn("cluster={} {} returned too late: {}", cluster, what, describe(result));
      }
    }

    private static String describe(FencingResult result) {
      String outcome =
          switch (result.outcome()) {
            case SUCCEEDED -> "it succeeded";
            case FAILED -> "it failed";
            case UNKNOWN -> "its result is unknown";
          };
      return result.detail().isEmpty() ? outcome : outcome + ": " + result.detail();
    }

    private boolean begins() {
      lock.lock();
      try {
        Thread.interrupted();
        thread = Thread.currentThread();
        return !answered;
      } finally {
        lock.unlock();
      }
    }

    private FencingResult perform() {
      try {
        return Objects.requireNonNull(body.run(), "the device returned no result");
      } catch (Throwable e) {
        if (!isAnswered()) {
          LOG.warn("cluster={} {} failed", cluster, what, e);
        }
        return FencingResult.failed(e.toString());
      }
    }

    /**
     * Frees the call's thread after the device has returned. Returns false if the call has timed
     * out or was cancelled, so that the device's result must be ignored.
     */
    private boolean returned() {
      lock.lock();
      try {
        thread = null;
        // Clear the interrupt flag, so that an interrupt of this call does not hit the thread's
        // next call.
        Thread.interrupted();
        if (answered) {
          hung--;
          return false;
        }
        answer();
        running.remove(this);
        beginNext();
        return true;
      } finally {
        lock.unlock();
      }
    }

    private void answer() {
      answered = true;
      if (timeoutTask != null) {
        timeoutTask.cancel(false);
      }
    }
  }

  private static final class DeviceThread extends Thread {
    private final DeviceCalls owner;

    private DeviceThread(DeviceCalls owner, Runnable work, String name) {
      super(work, name);
      this.owner = owner;
      setDaemon(true);
      setUncaughtExceptionHandler((dying, e) -> owner.errorListener.accept(e));
    }
  }
}
