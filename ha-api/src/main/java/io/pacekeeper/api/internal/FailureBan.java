package io.pacekeeper.api.internal;

import io.pacekeeper.api.Score;
import java.time.Duration;

/**
 * Recognizes and describes the temporary ban that keeps a service off a node after its third
 * failure there, or after a health check has hung.
 */
public final class FailureBan {
  /** How long the ban lasts after the last failure. */
  public static final Duration LENGTH = Duration.ofMinutes(5);

  private FailureBan() {}

  /** Returns whether a failure with this reason and failure count causes such a ban. */
  public static boolean follows(String reason, int failcount) {
    return failcount >= Score.INFINITY && StoredText.announcesBan(reason);
  }

  /**
   * Returns the consequence of a failure in words, for the history or the log: the ban if there is
   * one, and otherwise the failcount.
   */
  public static String effect(String reason, int failcount) {
    return follows(reason, failcount)
        ? "banned there for five minutes"
        : "failcount " + Score.format(failcount);
  }
}
