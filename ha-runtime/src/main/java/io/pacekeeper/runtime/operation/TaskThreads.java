package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.core.controller.Effect;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** Threads that call the application's code. */
public interface TaskThreads extends Executor {
  /**
   * Runs a task that proves that the threads work. It goes before all waiting tasks, and replaces
   * an earlier check that has not run.
   */
  void check(Runnable action);

  /** Changes the largest number of threads, if there is one, to make up for tasks that hang. */
  default void resizeBy(int difference) {}

  /** Returns the timer of the node's services. */
  ServiceTimer timer();

  /** Returns the threads that run an operation. */
  default Executor of(Effect.RunOperation operation) {
    return this;
  }

  /**
   * A save of checkpoints begins. If time stands still for a task, it must pass until the answer.
   */
  default void saveBegins() {}

  /** Ends a save with an action that never blocks. */
  default void saveEnds(Runnable answer) {
    answer.run();
  }

  /** The calling thread is about to wait for a save. If it drives the time, it must do that now. */
  default void beforeWaiting(Future<?> answer) {}
}
