package io.pacekeeper.runtime.companion;

import java.time.Duration;

/** Runs a task later in the companion's JVM, without keeping that JVM alive. */
final class DelayedTask {
  private DelayedTask() {}

  static void start(Duration delay, Runnable task) {
    Thread.ofPlatform()
        .name("companion-delay")
        .daemon()
        .start(() -> {
          try {
            Thread.sleep(delay);
            task.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
