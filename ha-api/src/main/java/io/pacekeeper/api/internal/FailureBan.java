package io.pacekeeper.api.internal;

import io.pacekeeper.api.Score;
import java.time.Duration;

/** The ban from a node after a service's third failure there, or after a check that hangs. */
public final class FailureBan {
  /** How long the ban lasts after the last failure. */
  public static final Duration LENGTH = Duration.ofMinutes(5);

  private FailureBan() {}

  /** Returns whether a failure has caused such a ban, and no retry has ended it. */
  public static boolean follows(String reason, int failcount) {
    return failcount >= Score.INFINITY
        && (reason.contains(StoredText.FAILURES_HERE) || reason.contains(StoredText.HANGS_HERE));
  }

  /** Returns what a failure means for its node, for a line of the history or the log. */
  public static String effect(String reason, int failcount) {
    return follows(reason, failcount)
        ? "banned there for five minutes"
        : "failcount " + Score.format(failcount);
  }
}
