package io.pacekeeper.store.companion;

import io.pacekeeper.runtime.companion.DeathReporter;
import java.time.Duration;

/**
 * Tells the node what keeps its companion from reporting a crash, such as a lost connection to the
 * store. Such a reason is called an obstacle. Only one thread at a time may use an instance.
 */
public final class Obstacles {
  /**
   * How long after its start the companion logs no warning that it cannot report a crash, because
   * the node may still be creating the cluster.
   */
  private static final Duration STARTUP_PERIOD = Duration.ofSeconds(10);

  private final DeathReporter.Log log;
  private final long begunNanos = System.nanoTime();
  private String current = DeathReporter.CONNECTING;
  private String warnedOf = "";

  /**
   * Creates an instance, and tells the node at once that the companion is still connecting to the
   * store.
   */
  public Obstacles(DeathReporter.Log log) {
    this.log = log;
    log.obstacle(current);
  }

  /**
   * Returns whether the companion is still opening its first connection to the store, and has
   * started less than ten seconds ago.
   */
  public boolean isStarting() {
    return current.equals(DeathReporter.CONNECTING) && !isPastStart();
  }

  private boolean isPastStart() {
    return System.nanoTime() - begunNanos > STARTUP_PERIOD.toNanos();
  }

  /**
   * Returns whether a fault currently keeps the companion from reporting a crash. Waiting for the
   * first connection is no fault.
   */
  public boolean hasFault() {
    return !current.isEmpty() && !current.equals(DeathReporter.CONNECTING);
  }

  /**
   * Returns why the companion cannot report a crash now, or an empty text if a report would work.
   */
  public String current() {
    return current;
  }

  /**
   * Sets why the companion cannot report a crash, and tells the node of a change. An empty text
   * means that a report would work.
   */
  public void set(String newest) {
    if (!newest.equals(current)) {
      current = newest;
      log.obstacle(newest);
    }
    if (!newest.equals(warnedOf) && isPastStart()) {
      warnedOf = newest;
      if (newest.isEmpty()) {
        log.say("it can report a crash now");
      } else {
        log.warn("it cannot report a crash: " + newest);
      }
    }
  }

  /**
   * Logs that the companion is ready to report a death to the store, and how long connecting and
   * warming up took.
   */
  public void ready(String store) {
    long millis = (System.nanoTime() - begunNanos) / 1_000_000;
    log.say("ready to write to " + store + ", after " + millis + " ms");
  }
}
