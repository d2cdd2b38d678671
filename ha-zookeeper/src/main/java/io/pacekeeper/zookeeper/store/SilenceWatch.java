package io.pacekeeper.zookeeper.store;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Notices that a server has left everything unanswered for a while. It counts looks and not time,
 * so that a pause of this JVM is not taken for one of the server. Costs nothing while nothing is
 * asked. Safe for use by several threads.
 */
final class SilenceWatch {
  private static final int LOOKS = 5;

  private final Executor later;
  private final Runnable onSilence;
  private int unanswered;
  private int silentLooks;
  private boolean looking;

  /**
   * Makes a watch.
   *
   * @param timeout how long nothing may be answered
   * @param onSilence called after that, and each time it has passed once more; must not block
   */
  SilenceWatch(Duration timeout, Runnable onSilence) {
    this(
        CompletableFuture.delayedExecutor(
            timeout.toNanos() / LOOKS, TimeUnit.NANOSECONDS, Runnable::run),
        onSilence);
  }

  /**
   * Makes a watch.
   *
   * @param later runs each look, after a fifth of the timeout
   */
  SilenceWatch(Executor later, Runnable onSilence) {
    this.later = later;
    this.onSilence = onSilence;
  }

  /** Something was asked. */
  synchronized void asked() {
    unanswered++;
    if (!looking) {
      looking = true;
      later.execute(this::look);
    }
  }

  /** Something was answered. */
  synchronized void answered() {
    unanswered = Math.max(0, unanswered - 1);
    silentLooks = 0;
  }

  /** What was asked will not be answered any more. */
  synchronized void forget() {
    unanswered = 0;
  }

  private void look() {
    boolean silent;
    synchronized (this) {
      looking = false;
      if (unanswered == 0) {
        return;
      }
      silentLooks++;
      silent = silentLooks == LOOKS;
      silentLooks = silent ? 0 : silentLooks;
      later.execute(this::look);
      looking = true; // Not before: if there is no next look, the next request begins one.
    }
    if (silent) {
      onSilence.run();
    }
  }
}
