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
 * Keeps advice from calling a method again after the node has told that call to end.
 *
 * <p>Suppose that a deployment interrupts a job with {@code @Retryable}. The advice takes the
 * {@code InterruptedException} for a failure, and would begin the job again, with no second
 * interrupt to end it. So each further attempt gets the last exception without running the method.
 * The advice's backoff is interrupted as well, because it could outlast the time for a stop.
 *
 * <p>Advice may also swallow a refusal, as one that calls a job for each tenant does. The run then
 * ends with that {@link #refusal}, because a part of its work is missing.
 *
 * <p>If a service's method returns a stage, Resilience4j retries a failed stage, but
 * {@code @Retryable} retries only an exception that the method itself throws.
 */
final class Retries {
  private final AnnotatedMethod method;

  /** The permission whose end forbids further attempts, if the call has one. */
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

  /** Prepares the attempts of one run of a job. */
  static Retries ofRun(AnnotatedMethod method, @Nullable JobRun run) {
    return new Retries(
        method, run == null ? null : run.activation(), () -> CurrentRun.wasToldToEnd(run));
  }

  /** Prepares the attempts of one operation of a service. */
  static Retries ofOperation(
      AnnotatedMethod method, @Nullable Activation activation, BooleanSupplier interrupted) {
    Activation granted = method.begins() ? activation : null;
    return new Retries(
        method,
        granted,
        () -> interrupted.getAsBoolean() || (granted != null && !granted.isValid()));
  }

  /** Returns the innermost step of the call, which refuses attempts whatever advice makes them. */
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

  /** Notes that a call does not reach the method, and returns what the advice gets instead. */
  Throwable refuse(Throwable reason) {
    refusal = reason;
    return reason;
  }

  /** Returns what the last refused call has thrown, or null if none was refused. */
  @Nullable Throwable refusal() {
    return refusal;
  }

  /**
   * Adds steps directly around each retry advice, where an interrupt reaches the backoff but no
   * transaction. Spring, Spring Retry and Resilience4j have no common type, so this goes by the
   * names of their classes.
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

  /** Resilience4j retries a failed stage, but never completes its own stage after an exception. */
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

  /** Such advice retries only an exception, so the attempt of a job lasts as long as its stage. */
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
      // A run that has ended politely is spared the interrupt, unless the advice tries again.
      boolean polite = method.annotation() == HaJob.class && granted != null && granted.isValid();
      if (refusal != null || (!polite && toldToEnd.getAsBoolean())) {
        backoffIsCut = true;
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /**
   * After a backoff that was cut, the advice says only that. Outer advice gets the real failure.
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

  /** Runs an action when no further attempt of asynchronous advice may begin. */
  void whenOver(Runnable action) {
    var unused = over.thenRun(action);
    if (granted != null) {
      granted.onRevoked(action);
    }
  }
}
