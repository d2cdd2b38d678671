package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.api.internal.StageHost;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;

/**
 * Ends a start or promotion that the node has interrupted while the {@code CompletionStage} of its
 * method was still incomplete.
 *
 * <p>Suppose that a client retries its connection for ever, and the start times out after 20 s. The
 * node cannot abandon the stage, because the client could connect after the service has started on
 * another node. It cannot just wait either, because an outage of the database would then halt one
 * JVM after the other. So this class ends the activation, waits up to 10 s, and calls the stop
 * method early. That call closes the client, which fails the stage. The regular stop follows, and
 * closes anything that the start has opened in the meantime.
 *
 * <p>The 10 s let a start that is merely slow finish, so that the stop method is called only once.
 * The wait is shorter if it would use more than half of the time that is left for stopping.
 *
 * <p>All this happens within the start operation. If it were part of the stop, the stop's timeout
 * could halt the JVM although the start had not yet used up its own timeout.
 *
 * <p>See {@code docs/design/services.md#asynchronous-methods}.
 */
final class InterruptedStage {
  private static final SafeLog LOG = new SafeLog(InterruptedStage.class);

  private final AnnotatedMethod begin;
  private final AnnotatedMethod end;
  private final MethodStage stage;
  private final Activation activation;

  /** Calls the stop or demote method, and waits for any {@code CompletionStage} it returns. */
  @FunctionalInterface
  interface EarlyCall {
    void run() throws Exception;
  }

  /**
   * Creates the handler for one interrupted start or promotion.
   *
   * @param begin the start or promote method, which has returned {@code stage}
   * @param end the matching stop or demote method
   * @param activation the activation that was passed to {@code begin}
   */
  InterruptedStage(
      AnnotatedMethod begin, AnnotatedMethod end, MethodStage stage, Activation activation) {
    this.begin = begin;
    this.end = end;
    this.stage = stage;
    this.activation = activation;
  }

  /**
   * Waits until the stage has completed, and calls the stop or demote method early if that takes
   * too long. Ignores interrupts.
   */
  void finish(EarlyCall callOfEnd) {
    if (activation instanceof StageHost host) {
      awaitPatiently(host.endEarly());
      if (stage.isOpen() && !host.isHalting()) {
        endEarly(callOfEnd);
      }
    }
    stage.awaitUninterruptibly();
  }

  /**
   * Waits for the stage for at most {@code patience}. Returns sooner if the lease is ending,
   * because the stop then needs all the remaining time.
   */
  private void awaitPatiently(Duration patience) {
    ServiceTimer timer = ActivationTimer.ofNode(activation);
    long until = timer.nanoTime() + patience.toNanos();
    while (stage.isOpen()) {
      long left = Math.min(until - timer.nanoTime(), activation.untilForcedStop().toNanos());
      if (left <= 0) {
        return;
      }
      try {
        stage.await(Duration.ofNanos(left));
      } catch (InterruptedException again) {
        // Keep waiting. The flag may still be set from the interrupt of the start or promotion.
      }
    }
  }

  private void endEarly(EarlyCall callOfEnd) {
    LOG.warn(
        "resource={} the stage of {} is still open after an interrupt, so {} is called early: that call must make the stage complete",
        activation.resource(),
        begin.name(),
        end.name());
    Thread.interrupted(); // Clear the interrupt, which was meant for the start.
    try {
      callOfEnd.run();
    } catch (Throwable e) {
      LOG.warn("resource={} the early call of {} failed", activation.resource(), end.name(), e);
    }
    stage.awaitUninterruptibly();
    if (stage.failure() == null) {
      LOG.warn(
          "resource={} {} succeeded after {} had been called. That method is called again: if it does nothing at a second call, the service runs twice",
          activation.resource(),
          begin.name(),
          end.name());
    }
  }
}
