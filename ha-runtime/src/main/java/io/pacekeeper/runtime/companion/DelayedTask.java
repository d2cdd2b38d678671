package io.pacekeeper.runtime.companion;

import java.time.Duration;

/** Runs a task later in the companion's JVM, without keeping that JVM alive. */
final class DelayedTask {
  private DelayedTask() {}

  static void start(Duration delay, Runnable task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                Thread.sleep(delay);
                task.run();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "companion-delay");
    thread.setDaemon(true);
    thread.start();
  }
}
