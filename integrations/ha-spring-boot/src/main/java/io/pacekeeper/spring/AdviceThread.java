package io.pacekeeper.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import io.pacekeeper.runtime.operation.ProxyThread;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one call of a service's method, including its Spring advice, on a separate thread. Advice
 * such as {@code @Transactional} may block on a connection pool that ignores interrupts, and would
 * then hold up a stop. With a separate thread, the node can abandon such a call. The abandoned
 * thread is interrupted, and lives on until its advice returns.
 *
 * <p>A call can be abandoned only before the advice has reached the method, and a lock ensures that
 * an abandoned call never reaches it. After the method has returned, the node also waits for the
 * rest of the advice, such as the commit. The commit is part of the method's work: JPA writes only
 * then, and a commit listener may be what really stops the service.
 *
 * <p>See {@code docs/design/services.md#advice-that-waits}.
 */
final class AdviceThread {
  private static final Logger LOG = LoggerFactory.getLogger(AdviceThread.class);
  private static final long LOOK_EVERY_MILLIS = 10;

  private final AdvisedBean bean;
  private final AnnotatedMethod method;
  private final @Nullable Activation activation;
  private final ObservationRegistry observations;
  private final Predicate<Duration> tooLong;
  final Retries retries;

  // Guarded by this.
  private boolean reached;
  private boolean givenUp;
  private boolean done;
  private boolean interrupted;
  private @Nullable Object answer;
  private @Nullable Throwable thrown;

  /**
   * Prepares a call.
   *
   * @param tooLong says whether to give up after this wait for the method, as an interrupt does
   */
  AdviceThread(
      AdvisedBean bean,
      AnnotatedMethod method,
      @Nullable Activation activation,
      ObservationRegistry observations,
      Predicate<Duration> tooLong) {
    this.observations = observations;
    this.bean = bean;
    this.method = method;
    this.activation = activation;
    this.tooLong = tooLong;
    this.retries = Retries.ofOperation(method, activation, this::isInterrupted);
  }

  /** Returns the real method for the advice, which cannot call it once the call is given up. */
  AdvisedBean.Body guard(AdvisedBean.Body real) {
    return arguments -> {
      reach();
      return real.run(arguments);
    };
  }

  private synchronized void reach() {
    if (givenUp) {
      throw new IllegalStateException(method + ", but its advice calls it too late");
    }
    reached = true;
    notifyAll();
  }

  /** If this is false after {@link #call} has thrown, it stays so. */
  synchronized boolean hasReached() {
    return reached;
  }

  /** Runs the advice around a body that leads to what {@link #guard} has returned. */
  @Nullable Object call(@Nullable Object[] arguments, AdvisedBean.Body body) throws Throwable {
    if (bean.advice(method).isEmpty()) {
      return bean.call(method, arguments, body, retries);
    }
    Observation ofOperation = observations.getCurrentObservation();
    Runnable advised = () -> Observation.tryScoped(ofOperation, () -> run(arguments, body));
    ProxyThread thread =
        new ProxyThread(
            activation == null ? advised : activation.withLogContext(advised), "-advice");
    thread.start();
    return await(thread);
  }

  private synchronized boolean isInterrupted() {
    return interrupted;
  }

  private void run(@Nullable Object[] arguments, AdvisedBean.Body body) {
    Object returned = null;
    Throwable failure = null;
    try {
      returned = bean.call(method, arguments, body, retries);
    } catch (Throwable e) {
      failure = e;
    }
    boolean awaited;
    synchronized (this) {
      done = true;
      answer = returned;
      thrown = failure;
      givenUp |= failure != null && !reached;
      awaited = !reached && !givenUp && method.changesState();
      notifyAll();
    }
    if (awaited) {
      LOG.warn("{}, but its advice has returned without calling it; the node waits", method);
    }
  }

  /** What follows the method, such as a commit, is part of its work. So that is never given up. */
  private synchronized @Nullable Object await(ProxyThread thread) throws Throwable {
    long began = System.nanoTime();
    try {
      // Advice that has returned may have handed the method to another thread.
      while (!done || (!reached && thrown == null && method.changesState())) {
        if (!reached
            && (interrupted || tooLong.test(Duration.ofNanos(System.nanoTime() - began)))) {
          givenUp = true;
          IllegalStateException late =
              new IllegalStateException(method + ", but its advice did not call it in time");
          if (!done) {
            late.setStackTrace(thread.getStackTrace());
          }
          thread.giveUp();
          throw late;
        }
        try {
          wait(reached ? 0 : LOOK_EVERY_MILLIS);
        } catch (InterruptedException e) {
          interrupted = true;
          if (reached) {
            thread.interrupt();
          }
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (thrown != null) {
      throw thrown;
    }
    return answer;
  }
}
