package io.pacekeeper.runtime.operation;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** Threads that call the application's code. */
public interface TaskThreads extends Executor {
  /**
   * Runs a task that proves that the threads work. It goes before all waiting tasks, and replaces
   * an earlier check that has not run.
   */
  void check(Runnable action);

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
