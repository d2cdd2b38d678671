package io.pacekeeper.zookeeper.connection;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;

/** Tasks that one thread runs when they are due. Any thread may add them. */
final class DelayedTasks {
  private record Task(long atNanos, Runnable work) {}

  private final Queue<Task> tasks =
      new PriorityBlockingQueue<>(4, (one, other) -> Long.signum(one.atNanos() - other.atNanos()));

  void add(Duration delay, Runnable work) {
    tasks.add(new Task(System.nanoTime() + delay.toNanos(), work));
  }

  /** Runs what is due, and returns the nanoseconds until the next task. */
  long runDue() {
    for (Task next = tasks.peek(); next != null; next = tasks.peek()) {
      long left = next.atNanos() - System.nanoTime();
      if (left > 0) {
        return left;
      }
      tasks.remove().work().run();
    }
    return Long.MAX_VALUE;
  }
}
