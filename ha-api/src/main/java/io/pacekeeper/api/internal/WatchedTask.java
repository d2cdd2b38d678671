package io.pacekeeper.api.internal;

import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A task of an activation's timer, which reports its exception. A poller that throws before it has
 * scheduled its next task would otherwise end in silence, while its service looks healthy.
 */
public final class WatchedTask {
  /** A task can throw before its caller has reached {@code get()}, so the caller gets this long. */
  private static final Duration TIME_TO_ASK = Duration.ofSeconds(1);

  private static final ScopedValue<WatchedTask> CURRENT = ScopedValue.newInstance();

  /** Is told of the exceptions of tasks that were not cancelled. Must not block. */
  public interface Failures {
    /** Called for each exception, on the thread of its task. */
    default void threw(Throwable thrown) {}

    /** Called afterwards if the task has scheduled no other, and nobody asks for its result. */
    void unhandled(Throwable thrown);
  }

  private final Runnable action;
  private final ServiceTimer ofNode;
  private final Failures failures;

  /** The callers of {@code get()} that wait for the result, or have got it. */
  private final AtomicInteger askers = new AtomicInteger();

  /** The tasks that this one has scheduled, without those that were cancelled. */
  private final AtomicInteger successors = new AtomicInteger();

  private final AtomicBoolean cancelled = new AtomicBoolean();

  WatchedTask(Runnable action, ServiceTimer ofNode, Failures failures) {
    this.action = action;
    this.ofNode = ofNode;
    this.failures = failures;
  }

  /** Hands this task to a scheduler, and returns its future. */
  Future<?> scheduleWith(Function<Runnable, Future<?>> scheduler) {
    AtomicInteger siblings = CURRENT.isBound() ? CURRENT.get().successors : new AtomicInteger();
    siblings.incrementAndGet();
    return new Result(scheduler.apply(this::run), siblings);
  }

  private void run() {
    try {
      ScopedValue.where(CURRENT, this).run(action);
    } catch (Throwable e) {
      if (!cancelled.get()) {
        report(e);
      }
      throw e;
    }
  }

  private void report(Throwable thrown) {
    var _ =
        ofNode.schedule(
            TIME_TO_ASK,
            () -> {
              if (successors.get() == 0 && askers.get() == 0) {
                failures.unhandled(thrown);
              }
            });
    failures.threw(thrown);
  }

  /** Notes whether the application cancels the task, or asks for its result. */
  private final class Result implements Future<@Nullable Object> {
    private final Future<?> scheduled;

    /** The successors of the task that has scheduled this one. */
    private final AtomicInteger siblings;

    Result(Future<?> scheduled, AtomicInteger siblings) {
      this.scheduled = scheduled;
      this.siblings = siblings;
    }

    @Override
    public boolean cancel(boolean interrupt) {
      // First, because the interrupt may make the task throw.
      if (cancelled.compareAndSet(false, true)) {
        siblings.decrementAndGet();
      }
      return scheduled.cancel(interrupt);
    }

    @Override
    public boolean isCancelled() {
      return scheduled.isCancelled();
    }

    @Override
    public boolean isDone() {
      return scheduled.isDone();
    }

    @Override
    public @Nullable Object get() throws InterruptedException, ExecutionException {
      askers.incrementAndGet();
      try {
        return scheduled.get();
      } catch (InterruptedException e) {
        askers.decrementAndGet();
        throw e;
      }
    }

    @Override
    public @Nullable Object get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      askers.incrementAndGet();
      try {
        return scheduled.get(timeout, unit);
      } catch (InterruptedException | TimeoutException e) {
        askers.decrementAndGet();
        throw e;
      }
    }
  }
}
