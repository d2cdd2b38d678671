package io.pacekeeper.runtime.companion;

import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The companion as seen by the node's JVM. Only {@link #awaitArmed} and {@link #close} block. */
public interface OuterGuard extends AutoCloseable {
  /**
   * The state that the companion guards.
   *
   * @param incarnation the incarnation that holds the lease, or null if there is none
   * @param killAtNanos when to kill the JVM if {@code armed}, by {@link System#nanoTime}
   * @param armed whether a resource that may run only once is, or could be, active
   */
  record Watched(@Nullable String incarnation, long killAtNanos, boolean armed) {}

  /** Is told whether the companion works, on a thread of the companion. */
  interface Listener {
    /** The companion works, for the first time or again. */
    void guards();

    /** Says why the companion could not report a death now; empty if it could. */
    default void obstacleChanged(String reason) {}

    /** The companion has not worked for some time. */
    void doesNotGuard();
  }

  /** Sets the state to guard from now on. */
  void watch(Watched newest);

  /** Makes the companion kill the JVM at this time, whatever happens until then. */
  void kill(long atNanos, String reason);

  /**
   * Returns where the JVM says why it halts itself: a line of UTF-8 in each write, of which the
   * last counts. A write needs no heap, and blocks if the companion has stopped reading.
   */
  OutputStream haltReasons();

  /** Returns false while no companion has started up, so that none could answer. */
  default boolean isReady() {
    return true;
  }

  /** Waits until the companion has confirmed the newest state, and that is armed. */
  boolean awaitArmed(Duration timeout) throws InterruptedException;

  /** Ends the companion after the last resource has stopped, unless it has to kill the JVM. */
  @Override
  void close();
}
