package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Does for a service's method that returns a stage what {@link ProvenCall} does for a blocking one.
 *
 * <p>The stage that advice returns proves nothing: a time limit or a fallback completes it while
 * the work goes on. It only tells that the advice makes no further attempt. So the node gets a
 * stage that completes after the method's own stages of all attempts, and the last attempt counts.
 */
final class StageAttempts {
  private final AnnotatedMethod method;
  private final AdvisedBean.Body real;

  // Guarded by this.
  private boolean over;
  private CompletableFuture<?> all = CompletableFuture.completedFuture(true);
  private @Nullable CompletableFuture<Boolean> last;

  StageAttempts(AnnotatedMethod method, AdvisedBean.Body real) {
    this.method = method;
    this.real = real;
  }

  /** Returns a future that completes normally when a stage completes in any way. */
  static CompletableFuture<Boolean> endOf(CompletionStage<?> stage) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    var unused = stage.whenComplete((value, failure) -> end.complete(true));
    return end;
  }

  /** Calls the method with its advice, and returns the stage of the operation. */
  CompletionStage<?> run(AdviceThread advice, @Nullable Object[] arguments) throws Throwable {
    Object answer;
    try {
      answer = advice.call(arguments, this::attempt);
    } catch (Throwable e) {
      if (!advice.hasReached()) {
        throw e;
      }
      // Advice can throw after the method, as a commit does. The method's work goes on.
      return endOf(close()).thenCompose(ended -> CompletableFuture.failedStage(e));
    }
    if (!(answer instanceof CompletionStage<?> ofAdvice)) {
      return close();
    }
    CompletableFuture<Boolean> noMoreAttempts = endOf(ofAdvice);
    if (!noMoreAttempts.isDone()) {
      advice.whenGrantEnds(() -> noMoreAttempts.complete(true));
    }
    return noMoreAttempts.thenCompose(ended -> close());
  }

  private @Nullable Object attempt(@Nullable Object[] arguments) throws Throwable {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    synchronized (this) {
      if (over) {
        // A start that ran now could come after the stop.
        throw new IllegalStateException(method + ", but its advice calls it too late");
      }
      all = CompletableFuture.allOf(all, endOf(end));
      last = end;
    }
    try {
      Object result = real.run(arguments);
      CompletionStage<?> own =
          result instanceof CompletionStage<?> stage ? stage : CompletableFuture.completedStage(1);
      var unused =
          own.whenComplete(
              (value, failure) -> {
                if (failure == null) {
                  end.complete(true);
                } else {
                  end.completeExceptionally(failure);
                }
              });
      return result;
    } catch (Throwable e) {
      end.completeExceptionally(e);
      throw e;
    }
  }

  /** Forbids further attempts. The result completes like the last, once all have ended. */
  private synchronized CompletionStage<Boolean> close() {
    over = true;
    CompletableFuture<Boolean> counted = last;
    return counted == null
        ? CompletableFuture.failedStage(
            new IllegalStateException(method + ", but its advice did not call it"))
        : all.thenCompose(ended -> counted);
  }
}
