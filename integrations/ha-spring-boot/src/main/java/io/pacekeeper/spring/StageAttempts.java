package io.pacekeeper.spring;

import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines the real outcome of a service's method that returns a {@code CompletionStage} and has
 * Spring advice. {@link ProvenCall} does the same for blocking methods.
 *
 * <p>The advice returns a CompletionStage of its own, but a time limit or a fallback can complete
 * that one while the method is still working. So this class waits until the advice has finished,
 * and then reports the result of the method's last call.
 *
 * <p>Advice may also retry after a time limit, while the first call is still working. To keep a
 * start from running twice, the method is called again only if its previous call has really failed.
 */
final class StageAttempts {
  private final AnnotatedMethod method;
  private final AdvisedBean.Body real;

  /** The end of the message for advice that has skipped the method. */
  private final Supplier<String> ifSkipped;

  // Guarded by this.
  private boolean over;
  private @Nullable CompletableFuture<@Nullable Object> last;

  StageAttempts(AnnotatedMethod method, AdvisedBean.Body real, Supplier<String> ifSkipped) {
    this.method = method;
    this.real = real;
    this.ifSkipped = ifSkipped;
  }

  /**
   * Completes {@code to} with the result of {@code from}, which need not support {@code
   * toCompletableFuture()}.
   */
  static void relay(CompletionStage<?> from, CompletableFuture<@Nullable Object> to) {
    MethodStage.whenWorkEnds(
        from,
        (value, failure) -> {
          if (failure == null) {
            to.complete(value);
          } else {
            to.completeExceptionally(failure);
          }
        });
  }

  /**
   * Runs the advice, which calls {@link #attempt}. Returns a CompletionStage with the method's real
   * outcome.
   */
  CompletionStage<?> prove(AdvisedBean.Body advised, @Nullable Object[] arguments, Retries retries)
      throws Throwable {
    Object answer;
    try {
      answer = advised.run(arguments);
    } catch (Throwable e) {
      // Advice can throw after the method has returned, for example if a commit fails. The method's
      // asynchronous work may still be running, so wait for that work before failing.
      CompletableFuture<?> own = close();
      if (own.isDone()) {
        throw e;
      }
      return own.handle((value, failure) -> true)
          .thenCompose(any -> CompletableFuture.failedStage(e));
    }
    CompletableFuture<Boolean> noMoreAttempts = new CompletableFuture<>();
    if (answer instanceof CompletionStage<?> ofAdvice) {
      var _ = ofAdvice.whenComplete((value, failure) -> noMoreAttempts.complete(true));
      if (!noMoreAttempts.isDone()) {
        retries.whenOver(() -> noMoreAttempts.complete(true));
      }
    } else {
      noMoreAttempts.complete(true);
    }
    return noMoreAttempts.thenCompose(any -> close());
  }

  /** Calls the real method, unless an earlier attempt is still in progress or has succeeded. */
  @SuppressWarnings("FutureReturnValueIgnored") // The advice gets the future.
  @Nullable Object attempt(@Nullable Object[] arguments) throws Throwable {
    CompletableFuture<@Nullable Object> own = new CompletableFuture<>();
    synchronized (this) {
      if (over) {
        // A start that ran now could come after the stop.
        throw new IllegalStateException(method + ", but its advice calls it too late");
      }
      if (last != null && !last.isCompletedExceptionally()) {
        return last.copy();
      }
      last = own;
    }
    try {
      Object result = real.run(arguments);
      if (!(result instanceof CompletionStage<?> stage)) {
        own.complete(null);
        return result;
      }
      relay(stage, own);
      // Give the advice a copy of "own", so that "own" fails before the advice sees the failure.
      // Otherwise the retry could find "own" incomplete, and wait for it instead of calling the
      // method again.
      return method.result().isAssignableFrom(CompletableFuture.class) ? own.copy() : stage;
    } catch (Throwable e) {
      own.completeExceptionally(e);
      throw e;
    }
  }

  /** Forbids further attempts, and returns the CompletionStage of the last attempt. */
  private synchronized CompletableFuture<@Nullable Object> close() {
    over = true;
    return last != null
        ? last
        : CompletableFuture.<@Nullable Object>failedFuture(
            new IllegalStateException(
                method + ", but its advice did not call it" + ifSkipped.get()));
  }
}
