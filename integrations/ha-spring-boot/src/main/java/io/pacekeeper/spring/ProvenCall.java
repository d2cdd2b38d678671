package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call that succeeds only if the real method has returned. Advice can skip a method, give it to
 * another thread or swallow its exception, and none of that starts or stops a resource.
 *
 * <p>The timeout of the operation ends the wait, by an interrupt.
 */
final class ProvenCall {
  private static final Logger LOG = LoggerFactory.getLogger(ProvenCall.class);

  private final AnnotatedMethod method;
  private final AdvisedBean.Body real;

  // Guarded by this.
  private final List<Thread> running = new ArrayList<>();
  private boolean begun;
  private boolean over;
  private @Nullable Object result;
  private @Nullable Throwable thrown;

  private ProvenCall(AnnotatedMethod method, AdvisedBean.Body real) {
    this.method = method;
    this.real = real;
  }

  static @Nullable Object run(
      AdvisedBean bean, AnnotatedMethod method, @Nullable Object[] arguments, AdvisedBean.Body real)
      throws Throwable {
    return run(bean, method, arguments, real, true);
  }

  /**
   * Makes the call.
   *
   * @param timed whether a timeout would end the wait for advice that has not called the method
   */
  static @Nullable Object run(
      AdvisedBean bean,
      AnnotatedMethod method,
      @Nullable Object[] arguments,
      AdvisedBean.Body real,
      boolean timed)
      throws Throwable {
    ProvenCall call = new ProvenCall(method, real);
    Object answer;
    try {
      answer = bean.call(method, arguments, call::attempt);
    } catch (Throwable failure) {
      call.end();
      throw failure;
    }
    if (timed) {
      call.awaitBeginning();
    }
    call.end();
    return call.outcome(answer, timed);
  }

  /** Runs the real method. Advice that retries does that several times, and the last one counts. */
  private @Nullable Object attempt(@Nullable Object[] arguments) throws Throwable {
    synchronized (this) {
      if (over) {
        // A start that ran now could come after the stop.
        throw new IllegalStateException(method + ", but its advice calls it too late");
      }
      begun = true;
      running.add(Thread.currentThread());
      notifyAll();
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

  private synchronized void awaitBeginning() {
    if (!begun) {
      LOG.warn("{}, but its advice has returned without calling it; the node waits", method);
    }
    try {
      while (!begun) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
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

  private synchronized @Nullable Object outcome(@Nullable Object answer, boolean timed)
      throws Throwable {
    if (!begun) {
      throw new IllegalStateException(
          method
              + ", but its advice did not call it"
              + (timed
                  ? ": take the method out of that advice"
                  : "; with ShedLock, that is expected while its lock is held"));
    }
    if (thrown != null) {
      throw thrown;
    }
    return answer == null ? result : answer;
  }
}
