package io.pacekeeper.zookeeper.store;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Detects a ZooKeeper server that has answered no request for some time. It counts periodic checks
 * instead of measuring time, so that a pause of this JVM is not blamed on the server. It is idle
 * while no request is pending. Thread-safe.
 *
 * <p>{@code ZooKeeperOptions.silenceTimeout} says how long a server may be silent.
 *
 * <p>See {@code docs/design/zookeeper.md#a-silent-server}.
 */
final class SilenceWatch {
  private static final int LOOKS = 5;

  private final Executor later;
  private final Runnable onSilence;
  private int unanswered;
  private int silentLooks;
  private boolean looking;

  /**
   * Creates a watch.
   *
   * @param timeout how long the server may be silent
   * @param onSilence called after each such period of silence; must not block
   */
  SilenceWatch(Duration timeout, Function<Duration, Executor> timer, Runnable onSilence) {
    this(timer.apply(timeout.dividedBy(LOOKS)), onSilence);
  }

  /**
   * Creates a watch.
   *
   * @param later runs each look, after a fifth of the timeout
   */
  SilenceWatch(Executor later, Runnable onSilence) {
    this.later = later;
    this.onSilence = onSilence;
  }

  /** Records a request. */
  synchronized void asked() {
    unanswered++;
    if (!looking) {
      looking = true;
      later.execute(this::look);
    }
  }

  /** Records an answer. */
  synchronized void answered() {
    unanswered = Math.max(0, unanswered - 1);
    silentLooks = 0;
  }

  /** Forgets the pending requests, which will never be answered. */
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
      looking = true; // Set last: if scheduling fails, the next request tries again.
    }
    if (silent) {
      onSilence.run();
    }
  }
}
