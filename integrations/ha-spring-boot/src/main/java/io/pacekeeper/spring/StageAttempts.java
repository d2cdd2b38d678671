package io.pacekeeper.spring;

import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does for a service's method that returns a stage what {@link ProvenCall} does for a blocking one.
 *
 * <p>The stage that advice returns proves nothing: a time limit or a fallback completes it while
 * the work goes on. It only tells that the advice makes no further attempt. So the node gets a
 * stage that completes like the method's own stage of the last attempt. For the same reason, the
 * method is called again only after its own stage has failed, or a slow start would open two
 * copies.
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

  /** Completes a future in the same way as a stage. Not every stage has toCompletableFuture(). */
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

  /** Runs advice that leads to {@link #attempt}, and returns the stage of the whole call. */
  CompletionStage<?> prove(AdvisedBean.Body advised, @Nullable Object[] arguments, Retries retries)
      throws Throwable {
    Object answer;
    try {
      answer = advised.run(arguments);
    } catch (Throwable e) {
      // Advice can throw after the method, as a commit does. The method's work goes on.
      CompletableFuture<?> own = close();
      if (own.isDone()) {
        throw e;
      }
      return own.handle((value, failure) -> true)
          .thenCompose(any -> CompletableFuture.failedStage(e));
    }
    CompletableFuture<Boolean> noMoreAttempts = new CompletableFuture<>();
    if (answer instanceof CompletionStage<?> ofAdvice) {
      var unused = ofAdvice.whenComplete((value, failure) -> noMoreAttempts.complete(true));
      if (!noMoreAttempts.isDone()) {
        retries.whenOver(() -> noMoreAttempts.complete(true));
      }
    } else {
      noMoreAttempts.complete(true);
    }
    return noMoreAttempts.thenCompose(any -> close());
  }

  /** Calls the real method, unless the stage of an earlier attempt is open or has succeeded. */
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
      // The advice must learn of a failure after this class, or it would get the same stage again.
      return method.result().isAssignableFrom(CompletableFuture.class) ? own.copy() : stage;
    } catch (Throwable e) {
      own.completeExceptionally(e);
      throw e;
    }
  }

  /** Forbids further attempts, and returns the stage of the last one. */
  private synchronized CompletableFuture<@Nullable Object> close() {
    over = true;
    return last != null
        ? last
        : CompletableFuture.<@Nullable Object>failedFuture(
            new IllegalStateException(
                method + ", but its advice did not call it" + ifSkipped.get()));
  }
}
