package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExecutorTasksTest extends BusyServiceContract {
  private final ManualActivation activation = new ManualActivation();
  private final AtomicBoolean running = new AtomicBoolean();

  @Override
  Object service() {
    return new ExecutorTasks(this::work);
  }

  @Test
  @Tag("slow")
  void aLongTaskIsInterruptedWithinTheStopBudget() {
    ExecutorTasks tasks = startWith(Work::untilInterrupted);

    activation.forceStop(() -> tasks.stop(activation));

    assertThat(running).isFalse();
  }

  @Test
  @Tag("slow")
  void theStopFailsIfATaskIgnoresItsInterrupt() {
    ExecutorTasks tasks = startWith(() -> Work.forMillis(10_000));
    activation.beginStop(Duration.ofMillis(100));

    assertThatThrownBy(() -> tasks.stop(activation)).hasMessageContaining("still runs");
  }

  private ExecutorTasks startWith(Runnable task) {
    var tasks =
        new ExecutorTasks(() -> {
          running.set(true);
          task.run();
          running.set(false);
        });
    tasks.start(activation);
    await().untilTrue(running);
    return tasks;
  }
}
