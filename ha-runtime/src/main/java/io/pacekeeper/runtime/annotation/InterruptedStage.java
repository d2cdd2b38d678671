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
 * <p>Suppose that a start waits for a client that keeps trying to connect to a database, and the
 * start times out. The node cannot abandon the stage, because the client could still connect after
 * the service has moved to another node. Nor can it just wait: it would have to halt its JVM in the
 * end, and so would each node that tried the start next. So this class does the following:
 *
 * <ol>
 *   <li>It ends the activation.
 *   <li>It waits up to 10 s, in case the start is merely slow. The wait uses at most half of the
 *       time that is left for stopping.
 *   <li>If the stage is still incomplete, it calls the stop method. That call closes the client,
 *       which makes the stage fail.
 * </ol>
 *
 * <p>The regular stop follows once the stage has completed, and closes anything that the start has
 * opened in the meantime. So after step 3, the stop method is called twice.
 *
 * <p>The three steps belong to the start operation. If they belonged to the stop, a short stop
 * timeout could halt the JVM while the start was still within its own timeout.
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
