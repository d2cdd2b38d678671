package io.pacekeeper.api.internal;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/** The timer of one activation. It knows its running tasks, so that the node can wait for them. */
public final class ActivationTimer implements ServiceTimer {
  private final ServiceTimer timer;
  private final Map<Thread, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();

  /** Creates a timer whose tasks run on the node's timer, or on that of an enclosing activation. */
  public ActivationTimer(ServiceTimer timer) {
    this.timer = timer;
  }

  /** Returns the node's timer behind that of an activation, for tasks that no stop waits for. */
  public static ServiceTimer ofNode(Activation activation) {
    ServiceTimer found = activation.timer();
    while (found instanceof ActivationTimer own) {
      found = own.timer;
    }
    return found;
  }

  /** Returns the threads of the tasks that run now. */
  public List<Thread> running() {
    return running.isEmpty() ? List.of() : List.copyOf(running.keySet());
  }

  /** Waits for the tasks that run now. Returns false if the timeout passes first. */
  public boolean awaitRunning(Duration timeout) throws InterruptedException {
    return await(
        CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new)), timeout);
  }

  /** Forgets a running task, so that the enclosing activation does not wait for it again. */
  public void giveUp(Thread task) {
    running.remove(task);
    if (timer instanceof ActivationTimer enclosing) {
      enclosing.giveUp(task);
    }
  }

  @Override
  public Future<?> schedule(Duration delay, Runnable task) {
    Objects.requireNonNull(task, "task");
    return timer.schedule(delay, () -> run(task));
  }

  private void run(Runnable task) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    running.put(Thread.currentThread(), end);
    try {
      task.run();
    } finally {
      running.remove(Thread.currentThread());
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
