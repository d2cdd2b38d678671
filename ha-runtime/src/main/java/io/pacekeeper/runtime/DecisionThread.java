package io.pacekeeper.runtime;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.dc.BackgroundScheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides on a thread of its own, and waits for that only for a part of the lease. The controller
 * must go on to renew the lease, whatever has been declared. Otherwise a cluster that takes too
 * long to decide about would end one DC after the other.
 */
final class DecisionThread
    implements BiFunction<Cib, Instant, Transition>, BackgroundScheduler, AutoCloseable {
  private static final Duration KEEP_IDLE = Duration.ofSeconds(10);

  private final KnownDecisions decisions;
  private final Duration longest;
  private final Runnable ready;
  private final ThreadPoolExecutor thread;

  /**
   * The last decision if it took too long; it may still be under way. Only the controller's thread
   * uses it.
   */
  private @Nullable Late late;

  private record Late(Cib cib, Instant at, FutureTask<Transition> decision) {}

  /**
   * Creates the thread, which starts with the first decision.
   *
   * @param longest how long the controller waits for a decision
   * @param ready called when a decision has ended that took longer
   */
  DecisionThread(
      String cluster,
      BiFunction<Cib, Instant, Transition> scheduler,
      Duration longest,
      Runnable ready) {
    this.decisions = new KnownDecisions(scheduler, task -> inBackground(cluster, task));
    this.longest = longest;
    this.ready = ready;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            KEEP_IDLE.toNanos(),
            TimeUnit.NANOSECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread created = new Thread(task, "ha-" + cluster + "-decisions");
              created.setDaemon(true);
              return created;
            });
    thread.allowCoreThreadTimeOut(true);
  }

  /**
   * Decides.
   *
   * @throws IllegalStateException if that takes too long, or if an earlier decision still does
   */
  @Override
  public Transition apply(Cib cib, Instant now) {
    Transition known = decisions.find(cib, now);
    if (known != null) {
      return known;
    }
    FutureTask<Transition> decision = new FutureTask<>(() -> decisions.decide(cib, now));
    try {
      Transition result = lateResult(cib, now);
      if (result != null) {
        return result;
      }
      late = null;
      begin(decision);
      return decision.get(longest.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      late = new Late(cib, now, decision);
      thread.execute(ready); // The only thread runs this after the decision.

      throw new IllegalStateException(
          "the decision takes longer than "
              + Durations.format(longest)
              + ", as long as the lease allows: use a longer lease, or fewer constraints",
          e);
    } catch (ExecutionException e) {
      throw rethrown(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the controller was interrupted while it decided", e);
    }
  }

  private void begin(FutureTask<Transition> decision) {
    try {
      thread.execute(decision);
    } catch (OutOfMemoryError noThread) {
      // Nothing limits the time then, but the error would end the node for certain.
      decision.run();
    }
  }

  /**
   * Returns the result of the late decision if nothing has changed since. A new one could be late
   * again.
   */
  private @Nullable Transition lateResult(Cib cib, Instant now)
      throws ExecutionException, InterruptedException {
    Late last = late;
    if (last != null && !last.decision().isDone()) {
      throw new IllegalStateException("an earlier decision still takes its time");
    }
    if (last == null || now.isBefore(last.at()) || !last.cib().equals(cib)) {
      return null;
    }
    last.decision().get(); // It throws if that decision has failed.
    return decisions.find(cib, now);
  }

  @Override
  public @Nullable Transition poll(Cib cib, Instant now) {
    return decisions.poll(cib, now);
  }

  /** Plans have a thread of their own, so that no real decision waits for one. */
  private static void inBackground(String cluster, Runnable task) {
    try {
      Thread created = new Thread(task, "ha-" + cluster + "-planning");
      created.setDaemon(true);
      created.start();
    } catch (OutOfMemoryError e) {
      // The node can do without a plan.
      throw new IllegalStateException("there is no thread for a plan", e);
    }
  }

  private static RuntimeException rethrown(@Nullable Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(cause);
  }

  @Override
  public void close() {

    thread.shutdown();
  }
}
