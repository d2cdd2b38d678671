package io.pacekeeper.runtime.thread;

import io.pacekeeper.api.internal.ToolApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Stages for the application, whose code must not block a thread of the node. */
@ToolApi
public final class DetachedStage {
  private DetachedStage() {}

  /** Returns a stage that follows a future, on another thread if there is one. */
  public static CompletionStage<Void> of(CompletableFuture<Void> future) {
    if (future.isDone()) {
      return future.copy(); // The caller may ask at once whether the stage is done.
    }
    Executor elsewhere =
        task -> {
          try {
            // Not the common pool, which the application can fill.
            Thread.ofPlatform().name("ha-stage").daemon().start(task);
          } catch (OutOfMemoryError noThread) {
            task.run(); // Otherwise the stage would report a success as a failure.
          }
        };
    return future.thenRunAsync(() -> {}, elsewhere);
  }
}
