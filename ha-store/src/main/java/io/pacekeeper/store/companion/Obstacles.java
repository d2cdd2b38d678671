package io.pacekeeper.store.companion;

import io.pacekeeper.runtime.companion.DeathReporter;
import java.time.Duration;

/** Tells the node whether its companion could report a crash. One thread at a time uses it. */
public final class Obstacles {
  /** At the start the node may still be creating the cluster. */
  private static final Duration QUIET = Duration.ofSeconds(10);

  private final DeathReporter.Log log;
  private final long begunNanos = System.nanoTime();
  private String current = DeathReporter.CONNECTING;
  private String warnedOf = "";

  /** Reports at once that the companion is connecting. */
  public Obstacles(DeathReporter.Log log) {
    this.log = log;
    log.obstacle(current);
  }

  /** Returns whether the first connection is under way, and may take some more time. */
  public boolean isStarting() {
    return current.equals(DeathReporter.CONNECTING) && !isPastStart();
  }

  private boolean isPastStart() {
    return System.nanoTime() - begunNanos > QUIET.toNanos();
  }

  /** Returns whether a fault has been reported, and is not over. */
  public boolean hasFault() {
    return !current.isEmpty() && !current.equals(DeathReporter.CONNECTING);
  }

  /** Returns the last obstacle, which is empty if there is none. */
  public String current() {
    return current;
  }

  /** Sets the obstacle. An empty text removes it. */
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

  /** Logs that the code of a report has been warmed up. */
  public void ready(String store) {
    long millis = (System.nanoTime() - begunNanos) / 1_000_000;
    log.say("ready to write to " + store + ", after " + millis + " ms");
  }
}
