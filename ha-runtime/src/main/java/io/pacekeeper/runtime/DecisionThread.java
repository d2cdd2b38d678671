package io.pacekeeper.runtime;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs the scheduler beside the controller, which must go on to renew the lease whatever has been
 * declared. Plans have a thread of their own, so that no real decision waits for one.
 */
final class DecisionThread implements AutoCloseable {
  private static final BackgroundLog LOG = new BackgroundLog(DecisionThread.class);
  private static final Duration KEEP_IDLE = Duration.ofSeconds(10);

  private final BiFunction<Cib, Instant, Transition> scheduler;
  private final ThreadPoolExecutor decisions;
  private final ThreadPoolExecutor plans;

  /** Creates the threads, which start with their first decision. */
  DecisionThread(String cluster, BiFunction<Cib, Instant, Transition> scheduler) {
    this.scheduler = scheduler;
    this.decisions = thread("ha-" + cluster + "-decisions");
    this.plans = thread("ha-" + cluster + "-planning");
  }

  private static ThreadPoolExecutor thread(String name) {
    ThreadPoolExecutor thread =
        new ThreadPoolExecutor(
            1,
            1,
            KEEP_IDLE.toNanos(),
            TimeUnit.NANOSECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name(name).daemon().factory());
    thread.allowCoreThreadTimeOut(true);
    return thread;
  }

  void decide(Effect.Decide request, Consumer<? super Input> mailbox) {
    Runnable work = () -> mailbox.accept(DecisionRequests.answer(request, scheduler));
    try {
      // Without an answer, the controller would never ask again.
      (request.forPlan() ? plans : decisions).execute(new RestartingRunnable(work));
    } catch (OutOfMemoryError noThread) {
      if (request.forPlan()) {
        mailbox.accept(new Input.Decided(request, null, noThread));
      } else {
        work.run(); // The lease waits then, but the error would end the node for certain.
      }
    }
  }

  /** Runs work that nothing waits for, and that may fail without harm. */
  void aside(Runnable work) {
    LOG.attempt(
        "start a thread", () -> plans.execute(() -> LOG.attempt("explain a resource", work)));
  }

  @Override
  public void close() {
    decisions.shutdown();
    plans.shutdown();
  }
}
