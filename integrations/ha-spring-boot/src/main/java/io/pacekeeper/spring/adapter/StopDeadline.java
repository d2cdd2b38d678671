package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OperationDefinition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How long one stop may wait for a broker, so that it still ends in time. */
final class StopDeadline {
  private static final long LONGEST_WAIT = Duration.ofSeconds(3).toNanos();
  private static final long LAST_CHANCE = Duration.ofSeconds(2).toNanos();

  /**
   * Limits each wait for the messaging library, so that time remains to stop other listeners and
   * resources. The wait ends when the time waited, multiplied by this number, reaches the time that
   * the stop has left at that moment. So a wait that begins with 6 s left ends after 1 s.
   */
  private static final int SHARE = 5;

  private final long began = System.nanoTime();
  private final @Nullable Activation activation;

  StopDeadline(@Nullable Activation activation) {
    this.activation = activation;
  }

  /** Returns how long the stop has waited for what began at a {@code nanoTime}. */
  long waitedNanos(long since) {
    long now = System.nanoTime();
    return Math.min(now - since, now - began);
  }

  long limitNanos() {
    return Math.min(LONGEST_WAIT, leftNanos() / SHARE);
  }

  /** Returns whether a wait that began at a {@code nanoTime} has lasted too long. */
  boolean isOver(long since) {
    return System.nanoTime() - since >= limitNanos();
  }

  /** Returns whether the JVM will soon be halted, unless the work in hand gives up. */
  boolean isLastChance() {
    return leftNanos() <= Math.min(LAST_CHANCE, System.nanoTime() - began);
  }

  private long leftNanos() {
    return Optional.ofNullable(activation)
        .flatMap(Activation::stopTimeLeft)
        .orElse(OperationDefinition.DEFAULT_TIMEOUT)
        .toNanos();
  }
}
