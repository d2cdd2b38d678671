package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Keeps retry advice from calling a method again after the node has told that call to end.
 *
 * <p>Suppose that a deployment interrupts a job with {@code @Retryable}. The advice takes the
 * {@code InterruptedException} for a failure, and would begin the job again, with no second
 * interrupt to end it. So each further attempt gets the last exception without running the method.
 * The advice's backoff is cut short as well, because it could outlast the time for a stop.
 */
final class Retries {
  private final AnnotatedMethod method;
  private final BooleanSupplier toldToEnd;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile boolean begun;
  private volatile @Nullable Throwable lastFailure;

  /** Prepares one call of a method, with all its attempts. */
  Retries(AnnotatedMethod method, BooleanSupplier toldToEnd) {
    this.method = method;
    this.toldToEnd = toldToEnd;
  }

  /** Returns the innermost step of the call, which refuses attempts whatever advice makes them. */
  AdvisedBean.Body guard(AdvisedBean.Body body) {
    return arguments -> {
      if (begun && toldToEnd.getAsBoolean()) {
        Throwable last = lastFailure;
        throw last != null ? last : new CancellationException(method + ", and was told to end");
      }
      begun = true;
      try {
        return body.run(arguments);
      } catch (Throwable e) {
        lastFailure = e;
        throw e;
      }
    };
  }

  /**
   * Adds a step directly inside each retry advice. An interrupt from there reaches the backoff, but
   * not the rollback of a transaction. Spring, Spring Retry and Resilience4j have no common type,
   * so this goes by the names of their classes.
   */
  List<Object> withSteps(List<Object> chain) {
    List<Object> all = new ArrayList<>();
    for (Object advice : chain) {
      all.add(advice);
      String name = advice.toString();
      if (name.contains("Retry")) {
        boolean followsStages = method.returnsStage() && name.contains(".resilience4j.");
        all.add((MethodInterceptor) attempt -> step(attempt, followsStages));
      }
    }
    return all;
  }

  /**
   * Runs one attempt.
   *
   * @param followsStages whether the advice retries a failed stage on another thread. It then never
   *     completes its own stage after an exception
   */
  private @Nullable Object step(MethodInvocation attempt, boolean followsStages) throws Throwable {
    try {
      return attempt.proceed();
    } catch (Throwable e) {
      if (toldToEnd.getAsBoolean()) {
        ended.complete(true);
        if (!followsStages) {
          Thread.currentThread().interrupt();
        }
      }
      if (followsStages) {
        return CompletableFuture.failedFuture(e);
      }
      throw e;
    }
  }

  /** Completes when an attempt has failed, and no further attempt may follow. */
  CompletionStage<Boolean> whenEnded() {
    return ended;
  }

  /**
   * Returns why the call has failed. After a backoff that was cut short, the advice only says so.
   */
  Throwable causeOf(Throwable ofAdvice) {
    Throwable last = lastFailure;
    return ended.isDone() && last != null ? last : ofAdvice;
  }
}
