package io.pacekeeper.api;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/** The timer of one activation. It knows its running tasks, so that the node can wait for them. */
@ToolApi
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

  /** Returns the tasks that run now: the thread of each, and a future of its end. */
  public Map<Thread, CompletableFuture<Boolean>> running() {
    return running.isEmpty() ? Map.of() : new HashMap<>(running);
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
