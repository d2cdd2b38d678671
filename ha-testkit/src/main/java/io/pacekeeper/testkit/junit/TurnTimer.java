package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The timer of a node's services in the time of the test. It stands still while the node is paused.
 */
record TurnTimer(World world, Timeline process, TurnThreads threads) implements ServiceTimer {
  @Override
  public Instant now() {
    return world.clock().now().wall();
  }

  @Override
  public long nanoTime() {
    return world.clock().now().nanos();
  }

  @Override
  public Future<?> schedule(Duration delay, Runnable action) {
    FutureTask<Boolean> task =
        new FutureTask<>(action, true) {
          @Override
          public boolean cancel(boolean interrupt) {
            boolean cancelled = super.cancel(interrupt);
            if (cancelled && interrupt) {
              threads.interrupted();
            }
            return cancelled;
          }
        };
    after(
        delay,
        () -> {
          if (!task.isCancelled()) {
            threads.execute(task);
          }
        });
    return task;
  }

  @Override
  public boolean await(CompletionStage<?> stage, Duration timeout) throws InterruptedException {
    Thread caller = Thread.currentThread();
    if (!(stage instanceof MethodStage.End ofMethod)) {
      return park(stage, timeout, () -> threads.wake(caller));
    }
    try {
      requireLiving();
      threads.awaitInRealTime(ofMethod);
      return ofMethod.isDone() || park(stage, timeout, () -> wakeWithoutBlocking(caller));
    } catch (InterruptedException e) {
      requireLiving();
      throw e;
    }
  }

  /**
   * Throws if the node was killed or the test has ended, to end a thread's wait for the {@code
   * CompletionStage} of a service's method. An interrupt cannot end that wait, because the node
   * ignores it and waits again.
   */
  private void requireLiving() {
    if (threads.hasEnded()) {
      throw new IllegalStateException("the node has ended while a stage was open");
    }
  }

  /**
   * Wakes the waiting task, but does not wait for it to finish, as {@link TurnThreads#wake} would.
   * The current thread may be the service's event loop, and the woken task may need that loop.
   */
  private void wakeWithoutBlocking(Thread caller) {
    LockSupport.unpark(caller);
    world.soon(() -> threads.wake(caller));
  }

  private boolean park(CompletionStage<?> stage, Duration timeout, Runnable wake)
      throws InterruptedException {
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    Consumer<Boolean> end =
        result -> {
          if (inTime.complete(result)) {
            wake.run();
          }
        };
    stage.whenComplete((value, failure) -> end.accept(true));
    after(timeout, () -> end.accept(false));
    threads.park(inTime);
    return inTime.join();
  }

  private void after(Duration delay, Runnable action) {
    long nanos = delay.isNegative() ? 0 : Durations.atMostTenYears(delay).toNanos();
    world.soon(() -> process.after(nanos, action));
  }
}
