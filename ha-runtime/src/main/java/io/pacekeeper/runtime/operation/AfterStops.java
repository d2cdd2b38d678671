package io.pacekeeper.runtime.operation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that completes only after all resources of a node have stopped, such as the result of
 * {@code leave()}.
 *
 * <p>It prevents a deadlock. A service's stop waits for the service's timer tasks, but one of those
 * tasks may be blocked on this future, and so be waiting for the stop. This future therefore
 * registers each thread that blocks on it, and a stop does not wait for a registered thread.
 */
final class AfterStops<T> extends CompletableFuture<T> {
  private final RunningOperations operations;

  private AfterStops(RunningOperations operations) {
    this.operations = operations;
  }

  static <T> CompletionStage<T> copyOf(CompletionStage<T> stage, RunningOperations operations) {
    AfterStops<T> copy = new AfterStops<>(operations);
    var _ =
        stage.whenComplete((value, failure) -> {
          if (failure == null) {
            copy.complete(value);
          } else {
            copy.completeExceptionally(failure);
          }
        });
    return copy;
  }

  /**
   * Makes derived futures, as from {@code thenApply}, register their waiting threads too, because
   * they also complete only after the stops.
   */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new AfterStops<>(operations);
  }

  @Override
  public T join() {
    beginWait();
    try {
      return super.join();
    } finally {
      operations.endWait();
    }
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    beginWait();
    try {
      return super.get();
    } finally {
      operations.endWait();
    }
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beginWait();
    try {
      return super.get(timeout, unit);
    } finally {
      operations.endWait();
    }
  }

  private void beginWait() {
    operations.beginWait((resource, operation) -> !isDone());
  }
}
