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
 * <p>Suppose that a deployment interrupts a job with {@code @Retryable}. The advice treats the
 * {@code InterruptedException} as a failure and would run the method again, and no second interrupt
 * would end that attempt. So this class fails each further attempt with the last exception, without
 * calling the method. It also interrupts the advice's backoff, which could outlast the stop's
 * timeout.
 *
 * <p>Advice may swallow that exception, for example if it calls a job once for each tenant. The run
 * fails even then, with the exception from {@link #refusal()}, because part of its work is missing.
 */
final class Retries {
  private final AnnotatedMethod method;

  /**
   * The activation whose end forbids further attempts. Only a job's run, a start and a promotion
   * have one.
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
   * Returns the advice chain with an interceptor added directly before and after each retry advice.
   * From these positions, an interrupt can end the advice's backoff without disturbing a
   * transaction. Retry advice is recognized by its class name, because Spring, Spring Retry and
   * Resilience4j share no common type.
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
   * Makes one attempt for Resilience4j's asynchronous retry. If the method throws, returns a failed
   * CompletionStage instead. Resilience4j retries after a failed stage, whereas a thrown exception
   * would leave its own result incomplete for ever.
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
      var unused =
          stage.whenComplete(
              (value, failure) -> {
                if (toldToEnd.getAsBoolean()) {
                  over.complete(true);
                }
              });
    }
    return result;
  }

  /**
   * Makes one attempt for blocking retry advice, such as {@code @Retryable}. Such advice retries
   * only after a thrown exception. So if a job returns a CompletionStage, this method waits for the
   * stage and throws its failure. It does not do that for a service, whose failed stage is
   * therefore not retried.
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
      // Interrupt the advice's backoff if the call was told to end. For a job whose activation is
      // still valid, do that only after a further attempt has been refused.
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
    var unused = over.thenRun(action);
    if (granted != null) {
      granted.onRevoked(action);
    }
  }
}
