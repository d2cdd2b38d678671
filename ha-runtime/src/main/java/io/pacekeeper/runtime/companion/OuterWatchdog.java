package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which a node controls its companion: the separate process that kills the
 * node's JVM if it hangs, and reports its death. Only {@link #awaitArmed}, {@link #close} and the
 * messages about a halt block.
 */
public interface OuterWatchdog extends AutoCloseable {
  /**
   * What the companion has to know: whose death to report, and whether and when to kill the JVM.
   *
   * @param incarnation the id under which to report the node's death; a node gets a new id each
   *     time it joins the cluster. Null if the node holds no lease
   * @param killAtNanos when to kill the JVM if {@code armed}, by {@link System#nanoTime}
   * @param armed whether to kill the JVM at that time; true while a service that must not run on
   *     two nodes at once is, or could be, active
   */
  record Watched(@Nullable String incarnation, long killAtNanos, boolean armed) {}

  /**
   * Is told whether the companion works. The calls come from the thread in the node's JVM that
   * supervises the companion.
   */
  interface Listener {
    /**
     * Called when a companion has begun to watch the JVM, for the first time or after a restart.
     */
    void guards();

    /**
     * Called with the reason why the companion could not report a death now; the reason is empty
     * once a report would work.
     */
    default void obstacleChanged(String reason) {}

    /** Called when a companion has ended, hangs or could not be started. */
    default void lost() {}

    /**
     * Called when the JVM has been without a working companion for longer than {@link
     * CompanionProcess.Timeouts#missing}.
     */
    void doesNotGuard();
  }

  /**
   * Tells the companion whether and when to kill the JVM, and for which node to report the death.
   * Replaces the previous call.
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

  /**
   * Tells the companion that the JVM has printed the reason for its halt, so that the companion
   * does not print the reason again. Needs no heap, and blocks if the companion has stopped
   * reading.
   */
  void haltPrinted() throws IOException;

  /** Returns whether a companion process has finished starting, and so can answer messages. */
  default boolean isReady() {
    return true;
  }

  /**
   * Waits until the companion has acknowledged the latest deadline for killing the JVM. From then
   * on, even a frozen JVM ends by that deadline. Returns false if {@code timeout} passes first.
   * Without a deadline there is nothing to acknowledge, so the result is false, too.
   */
  boolean awaitArmed(Duration timeout) throws InterruptedException;

  /**
   * Ends the companion after the node's last service has stopped. A companion that was told to
   * {@link #kill} the JVM keeps running.
   */
  @Override
  void close();
}
