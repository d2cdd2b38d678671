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

  /**
   * Is told whether the companion works. The calls come from the thread in the node's JVM that
   * supervises the companion.
   */
  interface Listener {
    /**
     * Called when a companion has begun to guard the JVM, for the first time or after a restart.
     */
    void guards();

    /**
     * Called with the reason why the companion could not report a death now; the reason is empty
     * once a report would work.
     */
    default void obstacleChanged(String reason) {}

    /**
     * Called when no companion has guarded the JVM for longer than the timeout for a missing
     * companion.
     */
    void doesNotGuard();
  }

  /**
   * Tells the companion the state to guard from now on: the incarnation, and whether and when to
   * kill the JVM.
   */
  void watch(Watched newest);

  /**
   * Makes the companion kill the JVM at this time. Later calls cannot cancel or postpone the kill.
   */
  void kill(long atNanos, String reason);

  /**
   * Returns the stream on which the JVM tells the companion why the JVM halts itself. Each write is
   * one line of UTF-8, and the last line counts. A write needs no heap, and blocks if the companion
   * has stopped reading.
   */
  OutputStream haltReasons();

  /** Returns whether a companion process has finished starting, and so can answer messages. */
  default boolean isReady() {
    return true;
  }

  /**
   * Waits until the companion has acknowledged the newest state, and that state tells it to kill
   * the JVM at a deadline. Returns false if the timeout passes first.
   */
  boolean awaitArmed(Duration timeout) throws InterruptedException;

  /**
   * Ends the companion after the last resource has stopped. A companion that was told to kill the
   * JVM keeps running.
   */
  @Override
  void close();
}
