package io.pacekeeper.spring;

import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of a service's method through Spring advice, which succeeds only if the real method has
 * returned. Advice can skip a method, hand it to another thread or swallow its exception, and the
 * node must not mistake such a call for a completed start or stop.
 *
 * <p>See {@code docs/design/services.md#springs-proxies}.
 */
final class ProvenCall {
  private final AnnotatedMethod method;
  private final AdvisedBean.Body real;
  private final Retries retries;

  /** The end of the message for advice that has skipped the method. */
  private final Supplier<String> ifSkipped;

  // Guarded by this.
  private final List<Thread> running = new ArrayList<>();
  private boolean begun;
  private boolean over;
  private @Nullable Object result;
  private @Nullable Throwable thrown;

  private ProvenCall(
      AnnotatedMethod method, AdvisedBean.Body real, Retries retries, Supplier<String> ifSkipped) {
    this.method = method;
    this.real = real;
    this.retries = retries;
    this.ifSkipped = ifSkipped;
  }

  /** Calls the method of a job, on the thread of its run. */
  static @Nullable Object run(
      AdvisedBean bean, AnnotatedMethod method, @Nullable Object[] arguments, AdvisedBean.Body real)
      throws Throwable {
    Supplier<String> ifSkipped = () -> adviceForSkippedRun(bean, method);
    Retries retries = Retries.ofRun(method, CurrentRun.get());
    if (method.returnsStage()) {
      return new RunStages(method, real, retries, ifSkipped).run(bean, arguments);
    }
    ProvenCall call = new ProvenCall(method, real, retries, ifSkipped);
    Object answer =
        call.prove(given -> bean.call(method, given, call::attempt, retries), arguments);
    Throwable refusal = retries.refusal();
    if (refusal != null) {
      throw refusal;
    }
    return answer;
  }

  private static String adviceForSkippedRun(AdvisedBean bean, AnnotatedMethod method) {
    return SpringAnnotations.hasShedLock(method.implementationIn(bean.target().getClass()))
        ? "; with ShedLock, that is expected while its lock is held"
        : ": to skip a run, return early inside the method instead";
  }

  /** Calls the method of a service. */
  static @Nullable Object run(
      AdviceThread advice,
      AnnotatedMethod method,
      @Nullable Object[] arguments,
      AdvisedBean.Body real)
      throws Throwable {
    Supplier<String> ifSkipped = () -> ": keep that advice away from the method";
    if (method.returnsStage()) {
      StageAttempts attempts = new StageAttempts(method, real, ifSkipped);
      return attempts.prove(
          given -> advice.call(given, advice.guard(attempts::attempt)), arguments, advice.retries);
    }
    ProvenCall call = new ProvenCall(method, advice.guard(real), advice.retries, ifSkipped);
    return call.prove(given -> advice.call(given, call::attempt), arguments);
  }

  private @Nullable Object prove(AdvisedBean.Body advised, @Nullable Object[] arguments)
      throws Throwable {
    Object answer;
    try {
      answer = advised.run(arguments);
    } finally {
      end();
    }
    return outcome(answer);
  }

  /** Runs the real method. Advice that retries does that several times, and the last one counts. */
  private @Nullable Object attempt(@Nullable Object[] arguments) throws Throwable {
    synchronized (this) {
      if (over) {
        // A start that ran now could come after the stop.
        throw retries.refuse(
            new IllegalStateException(method + ", but its advice calls it too late"));
      }
      begun = true;
      running.add(Thread.currentThread());
    }
    Object returned = null;
    Throwable failure = null;
    try {
      returned = real.run(arguments);
      return returned;
    } catch (Throwable e) {
      failure = e;
      throw e;
    } finally {
      synchronized (this) {
        result = returned;
        thrown = failure;
        running.remove(Thread.currentThread());
        notifyAll();
      }
    }
  }

  /** Forbids further attempts, and waits for those that run. An interrupt is passed on to them. */
  private synchronized void end() {
    over = true;
    boolean interrupted = false;
    while (!running.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
        running.forEach(Thread::interrupt);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized @Nullable Object outcome(@Nullable Object answer) throws Throwable {
    if (!begun) {
      throw new IllegalStateException(
          method + ", but its advice did not call it" + ifSkipped.get());
    }
    if (thrown != null) {
      throw thrown;
    }
    return answer == null ? result : answer;
  }
}
