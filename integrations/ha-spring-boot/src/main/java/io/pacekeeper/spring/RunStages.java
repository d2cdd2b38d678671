package io.pacekeeper.spring;

import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stages of one run of a job, whose advice may call the method many times, as for each tenant.
 *
 * <p>The stage that advice returns proves nothing, because a time limit or a fallback completes it
 * while the work goes on. It only tells that the advice makes no further call. So the run lasts
 * until the stages of all calls are complete. It fails if one has failed and was not {@linkplain
 * CallPlace repeated}, or if the advice could not make all its calls.
 */
final class RunStages {
  private final AnnotatedMethod method;
  private final AdvisedBean.Body real;
  private final Retries retries;

  /** The end of the message for advice that has skipped the method. */
  private final Supplier<String> ifSkipped;

  private final CompletableFuture<Boolean> adviceIsDone = new CompletableFuture<>();

  // Guarded by this.
  private boolean over;

  /** Each completes when its call has ended, and the advice has been told so. */
  private final List<CompletableFuture<Boolean>> ends = new ArrayList<>();

  RunStages(
      AnnotatedMethod method, AdvisedBean.Body real, Retries retries, Supplier<String> ifSkipped) {
    this.method = method;
    this.real = real;
    this.retries = retries;
    this.ifSkipped = ifSkipped;
  }

  /** Calls the method with its advice, and returns the stage of the whole run. */
  CompletionStage<?> run(AdvisedBean bean, @Nullable Object[] arguments) {
    CallPlace whole = new CallPlace();
    Object answer;
    try {
      answer = bean.call(method, arguments, whole, this::call, retries);
    } catch (Throwable e) {
      // Advice can throw after the method, as a commit does. The method's work goes on.
      return close().thenCompose(any -> CompletableFuture.failedStage(e));
    }
    CompletableFuture<Boolean> noMoreCalls = adviceIsDone.copy();
    if (answer instanceof CompletionStage<?> ofAdvice) {
      var unused = ofAdvice.whenComplete((value, failure) -> adviceIsDone.complete(true));
      if (!adviceIsDone.isDone()) {
        retries.whenOver(() -> noMoreCalls.complete(true));
      }
    } else {
      adviceIsDone.complete(true);
    }
    return noMoreCalls.thenCompose(any -> close()).thenCompose(any -> outcome(whole));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The advice gets the future.
  private @Nullable Object call(CallPlace within, @Nullable Object[] arguments) throws Throwable {
    CompletableFuture<@Nullable Object> own = new CompletableFuture<>();
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    synchronized (this) {
      if (over) {
        throw retries.refuse(
            new IllegalStateException(method + ", but its advice calls it too late"));
      }
      CallPlace place = within.next();
      CompletableFuture<@Nullable Object> earlier = place.stageToReuse();
      if (earlier != null) {
        return earlier.copy();
      }
      place.setStage(own);
      ends.add(end);
    }
    try {
      Object result = real.run(arguments);
      if (!(result instanceof CompletionStage<?> stage)) {
        own.complete(null);
        end.complete(true);
        return result;
      }
      MethodStage.whenWorkEnds(
          stage,
          (value, failure) -> {
            if (failure == null) {
              own.complete(value);
            } else {
              own.completeExceptionally(failure);
            }
            end.complete(true); // Last, so that the advice can ask for its next call before that.
          });
      // The advice must learn of a failure after this class, or a retry would get the same stage.
      return method.result().isAssignableFrom(CompletableFuture.class) ? own.copy() : stage;
    } catch (Throwable e) {
      own.completeExceptionally(e);
      end.complete(true);
      throw e;
    }
  }

  /** Forbids further calls, and returns the end of all that were made. */
  private synchronized CompletableFuture<?> close() {
    over = true;
    return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<@Nullable Object> outcome(CallPlace whole) {
    List<CompletableFuture<@Nullable Object>> stages = whole.stages().toList();
    for (CompletableFuture<@Nullable Object> stage : stages) {
      if (stage.isCompletedExceptionally()) {
        return stage;
      }
    }
    Throwable failure = retries.refusal();
    if (failure == null && stages.isEmpty()) {
      failure =
          new IllegalStateException(method + ", but its advice did not call it" + ifSkipped.get());
    } else if (failure == null && !adviceIsDone.isDone()) {
      failure = new CancellationException(method + ", and was told to end before its advice had");
    }
    return failure == null
        ? stages.get(0)
        : CompletableFuture.<@Nullable Object>failedFuture(failure);
  }
}
