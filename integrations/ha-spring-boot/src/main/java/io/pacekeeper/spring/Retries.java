package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobRun;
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
 * Keeps Spring advice from calling a job's or service's method again after the node has told that
 * call to end.
 *
 * <p>Suppose that a deployment interrupts a job with {@code @Retryable}. The advice sees the {@code
 * InterruptedException} as a failure, and retries. The node interrupts only once, so the new
 * attempt would keep running. This class therefore refuses each further attempt: it throws the last
 * exception again, without calling the method. It also interrupts the advice's pause between
 * attempts (the backoff), which could be longer than the stop's timeout.
 *
 * <p>A run with a refused attempt always fails, because part of its work is missing. Advice may
 * swallow the exception, so {@link #refusal()} keeps it for the run's result.
 */
final class Retries {
  private final AnnotatedMethod method;

  /**
   * The activation to which the call belongs. Once it is revoked, retries must stop. It is set only
   * for a job's run, a start or a promotion, and is null for other operations, such as a stop.
   */
  private final @Nullable Activation granted;

  private final BooleanSupplier toldToEnd;
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();
  private volatile boolean begun;
  private volatile @Nullable Throwable refusal;
  private volatile boolean backoffIsCut;
  private volatile @Nullable Throwable lastFailure;

  private Retries(AnnotatedMethod method, @Nullable Activation granted, BooleanSupplier toldToEnd) {
    this.method = method;
    this.granted = granted;
    this.toldToEnd = toldToEnd;
  }

  /** Creates an instance for one run of a job. */
  static Retries ofRun(AnnotatedMethod method, @Nullable JobRun run) {
    return new Retries(
        method, run == null ? null : run.activation(), () -> CurrentRun.wasToldToEnd(run));
  }

  /** Creates an instance for one operation of a service, such as a start. */
  static Retries ofOperation(
      AnnotatedMethod method, @Nullable Activation activation, BooleanSupplier interrupted) {
    Activation granted = method.begins() ? activation : null;
    return new Retries(
        method,
        granted,
        () -> interrupted.getAsBoolean() || (granted != null && !granted.isValid()));
  }

  /**
   * Wraps the real method so that it refuses further attempts once the node has told the call to
   * end. The first attempt is always allowed. The wrapper lies inside all advice, so it works with
   * any kind of retry.
   */
  AdvisedBean.Step guard(AdvisedBean.Step body) {
    return (within, arguments) -> {
      if (begun && toldToEnd.getAsBoolean()) {
        Throwable last = lastFailure;
        throw refuse(
            last != null ? last : new CancellationException(method + ", and was told to end"));
      }
      begun = true;
      try {
        return body.run(within, arguments);
      } catch (Throwable e) {
        lastFailure = e;
        throw e;
      }
    };
  }

  /** Records that a call was refused, and returns the exception to throw to the advice. */
  Throwable refuse(Throwable reason) {
    refusal = reason;
    return reason;
  }

  /** Returns the exception of the last refused call, or null if no call was refused. */
  @Nullable Throwable refusal() {
    return refusal;
  }

  /**
   * Returns the advice chain with two interceptors added around each retry advice. The inner one
   * can end the backoff by interrupting the thread when an attempt has failed. The outer one clears
   * that interrupt again, so it disturbs no other advice, such as a transaction.
   *
   * <p>Retry advice is recognized by its class name, because Spring, Spring Retry and Resilience4j
   * share no common type.
   */
  List<Object> withSteps(List<Object> chain) {
    List<Object> all = new ArrayList<>();
    for (Object advice : chain) {
      String name = advice.toString();
      if (!name.contains("Retry")) {
        all.add(advice);
      } else if (method.returnsStage() && name.contains(".resilience4j.")) {
        MethodInterceptor outside = Retries::inOwnPlace;
        all.addAll(List.of(outside, advice, (MethodInterceptor) this::asynchronousAttempt));
      } else {
        MethodInterceptor outside = this::blockingAdvice;
        all.addAll(List.of(outside, advice, (MethodInterceptor) this::blockingAttempt));
      }
    }
    return all;
  }

  private static @Nullable Object inOwnPlace(MethodInvocation advice) throws Throwable {
    AdvisedBean.Invocation call = (AdvisedBean.Invocation) advice;
    call.place = call.place.next();
    return call.proceed();
  }

  private static CallPlace placeOf(MethodInvocation attempt) {
    return ((AdvisedBean.Invocation) attempt).place;
  }

  /**
   * Makes one attempt for Resilience4j's asynchronous retry. An exception from the method is
   * returned as a failed CompletionStage. If it were thrown, Resilience4j would not retry, and
   * would never complete the future that it has returned to its caller.
   */
  private @Nullable Object asynchronousAttempt(MethodInvocation attempt) {
    placeOf(attempt).repeat();
    Object result;
    try {
      result = attempt.proceed();
    } catch (Throwable e) {
      result = CompletableFuture.failedFuture(e);
    }
    if (result instanceof CompletionStage<?> stage) {
      var _ =
          stage.whenComplete((value, failure) -> {
            if (toldToEnd.getAsBoolean()) {
              over.complete(true);
            }
          });
    }
    return result;
  }

  /**
   * Makes one attempt for blocking retry advice, such as {@code @Retryable}. Such advice notices
   * only thrown exceptions, and not a CompletionStage that fails later. For a job, this method
   * therefore waits for the returned CompletionStage and throws its failure. For a service, it does
   * not wait, so a service's failed CompletionStage is not retried.
   */
  private @Nullable Object blockingAttempt(MethodInvocation attempt) throws Throwable {
    CallPlace place = placeOf(attempt);
    try {
      Object result = attempt.proceed();
      if (method.annotation() == HaJob.class) {
        JobMethod.await(method.method(), result);
      }
      return result;
    } catch (Throwable e) {
      lastFailure = e;
      place.repeat();
      // If the call was told to end, interrupt this thread, so that the advice skips its backoff. A
      // job whose activation is still valid gets the chance to end without an interrupt. It is
      // interrupted only if the advice has retried anyway, and that retry was refused.
      boolean polite = method.annotation() == HaJob.class && granted != null && granted.isValid();
      if (refusal != null || (!polite && toldToEnd.getAsBoolean())) {
        backoffIsCut = true;
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /**
   * Calls blocking retry advice. If this class has interrupted the backoff, the advice reports only
   * the interrupt, which hides the cause. So the failure of the last attempt is thrown instead.
   */
  private @Nullable Object blockingAdvice(MethodInvocation advice) throws Throwable {
    try {
      return inOwnPlace(advice);
    } catch (Throwable e) {
      Throwable last = lastFailure;
      throw backoffIsCut && last != null ? last : e;
    } finally {
      if (backoffIsCut) {
        Thread.interrupted();
      }
    }
  }

  /**
   * Runs an action when asynchronous retry advice must stop retrying, because the call was told to
   * end.
   */
  void whenOver(Runnable action) {
    var _ = over.thenRun(action);
    if (granted != null) {
      granted.onRevoked(action);
    }
  }
}
