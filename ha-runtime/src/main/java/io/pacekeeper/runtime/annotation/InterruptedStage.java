package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.api.internal.StageHost;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;

/**
 * Brings a start or promotion to its end after the node has interrupted it while its stage was
 * open.
 *
 * <p>Suppose that a client retries its connection for ever, and the start times out after 20 s. The
 * node cannot give the stage up, because the client could connect after the successor has started.
 * It cannot just wait either, because an outage of the database would then halt one JVM after the
 * other. So it ends the activation, waits for 10 s, and calls the stop early. The stop closes the
 * client, which fails the stage. The ordinary stop follows, and closes what a late start has
 * opened.
 *
 * <p>The 10 s add no time, because they are the first half of the stop timeout that an interrupted
 * start gets anyway. The wait belongs to the start and not to the stop. Otherwise a standby could
 * halt the JVM at the stop's timeout, although the start was still within its own.
 *
 * <p>A start that is merely slow can finish within the 10 s, and then needs only one call of the
 * stop. It still counts as interrupted, because its activation has ended.
 *
 * <p>See {@code docs/design/services.md#asynchronous-methods}.
 */
final class InterruptedStage {
  private static final SafeLog LOG = new SafeLog(InterruptedStage.class);

  private final AnnotatedMethod begin;
  private final AnnotatedMethod end;
  private final MethodStage stage;
  private final Activation activation;

  /** Calls the stop or demotion, and waits for its own stage. */
  @FunctionalInterface
  interface EarlyCall {
    void run() throws Exception;
  }

  /**
   * Prepares the wait.
   *
   * @param begin the method that has returned the stage
   * @param end the stop or demotion that belongs to that method
   * @param activation the permission that the start or promotion was given
   */
  InterruptedStage(
      AnnotatedMethod begin, AnnotatedMethod end, MethodStage stage, Activation activation) {
    this.begin = begin;
    this.end = end;
    this.stage = stage;
    this.activation = activation;
  }

  /** Returns when the stage has completed, whatever happens meanwhile. */
  void finish(EarlyCall callOfEnd) {
    if (activation instanceof StageHost host) {
      awaitPatiently(host.endEarly());
      if (stage.isOpen() && !host.isHalting()) {
        endEarly(callOfEnd);
      }
    }
    stage.awaitUninterruptibly();
  }

  /** When the lease is ending, the stop needs all the time that is left. */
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
        // The method has left the interrupt status set.
      }
    }
  }

  private void endEarly(EarlyCall callOfEnd) {
    LOG.warn(
        "resource={} the stage of {} is still open after an interrupt, so {} is called early: that call must make the stage complete",
        activation.resource(),
        begin.name(),
        end.name());
    Thread.interrupted(); // The interrupt was meant for the start.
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
