package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** Repeats a task on an executor, on one node at a time. */
@HaResource("tasks")
public class ExecutorTasks {
  private final Runnable task;
  private @Nullable ScheduledExecutorService executor;
  private @Nullable Future<?> schedule;

  public ExecutorTasks(Runnable task) {
    this.task = task;
  }

  @Start
  public void start(Activation activation) {
    executor = Executors.newSingleThreadScheduledExecutor();
    schedule = executor.scheduleAtFixedRate(activation.withLogContext(task), 0, 1, SECONDS);
  }

  @Monitor(interval = "2s")
  public void check() throws Exception {
    if (schedule != null && schedule.isDone()) {
      schedule.get(); // An exception of the task has ended the schedule. This throws it.
    }
  }

  @Stop
  public void stop(Activation activation) throws InterruptedException {
    if (executor == null) {
      return;
    }
    executor.shutdown(); // Neither this nor shutdownNow() waits for the running task.
    if (!executor.awaitTermination(3, SECONDS)) {
      executor.shutdownNow();
      Duration left = activation.stopTimeLeft().orElse(Duration.ZERO);
      if (!executor.awaitTermination(left.toMillis(), MILLISECONDS)) {
        throw new IllegalStateException("a task ignores its interrupt, and still runs");
      }
    }
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    var tasks = new ExecutorTasks(() -> System.out.println("a task runs"));
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(tasks).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
