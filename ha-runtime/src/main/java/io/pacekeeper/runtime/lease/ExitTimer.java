package io.pacekeeper.runtime.lease;

/**
 * A timer that ends this process, even while the JVM is paused. Setting it needs no heap. Only one
 * thread at a time may use it.
 */
public interface ExitTimer extends AutoCloseable {
  /** Replaces the deadline by this value of {@link System#nanoTime}. */
  void endAt(long nanos);

  /** Removes the deadline. */
  void cancel();

  /** Removes the deadline and deletes the timer. */
  @Override
  void close();
}
