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
 * Determines when the run of an asynchronous job ends, and whether it has succeeded. Spring advice
 * may call the job's method several times in one run, for example once for each tenant, and each
 * call returns a {@code CompletionStage}.
 *
 * <p>The advice returns a CompletionStage too, but a time limit or a fallback can complete that one
 * while the method is still working. So the run ends only when the advice has finished and the
 * CompletionStages of all calls have completed.
 *
 * <p>The run fails if a call has failed and no {@linkplain CallPlace retry} has made up for it. It
 * also fails if the advice was stopped before it had made all its calls.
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

  /**
   * One future for each call of the method, so that the run can wait for all calls. Each completes
   * after the advice has been given that call's result.
   */
  private final List<CompletableFuture<Boolean>> ends = new ArrayList<>();

  RunStages(
      AnnotatedMethod method, AdvisedBean.Body real, Retries retries, Supplier<String> ifSkipped) {
    this.method = method;
    this.real = real;
    this.retries = retries;
    this.ifSkipped = ifSkipped;
  }

  /**
   * Calls the job's method through its advice. The returned CompletionStage completes when the run
   * ends.
   */
  CompletionStage<?> run(AdvisedBean bean, @Nullable Object[] arguments) {
    CallPlace whole = new CallPlace();
    Object answer;
    try {
      answer = bean.call(method, arguments, whole, this::call, retries);
    } catch (Throwable e) {
      // Advice can throw after the method has returned, for example if a commit fails. The method's
      // asynchronous work is then still running, so wait for that work before failing.
      return close().thenCompose(any -> CompletableFuture.failedStage(e));
    }
    CompletableFuture<Boolean> noMoreCalls = adviceIsDone.copy();
    if (answer instanceof CompletionStage<?> ofAdvice) {
      var _ = ofAdvice.whenComplete((value, failure) -> adviceIsDone.complete(true));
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
            // Complete "end" after "own". Completing "own" may cause the advice to call the method
            // again, and that call would be refused if the run had already ended.
            end.complete(true);
          });
      // Retry advice waits for the future "own" while it is incomplete, instead of calling the
      // method again. So "own" must fail before the advice sees the failure. A copy ensures that,
      // because it completes after "own".
      return method.result().isAssignableFrom(CompletableFuture.class) ? own.copy() : stage;
    } catch (Throwable e) {
      own.completeExceptionally(e);
      end.complete(true);
      throw e;
    }
  }

  /**
   * Refuses further calls, and returns a future that completes when all earlier calls have ended.
   */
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
