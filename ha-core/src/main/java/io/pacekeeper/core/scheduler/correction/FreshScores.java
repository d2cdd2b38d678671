package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.scheduler.facts.Copies;
import io.pacekeeper.core.scheduler.facts.Copy;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Says how long after a primary's failure the scores may be outdated. Services set them in their
 * checks. So a replica that is checked every 5 s seems to be behind for that long after the last
 * write, and a demoted primary may still report INFINITY.
 */
final class FreshScores {
  /** The role does not wait for rarer checks, just as no retry waits longer. */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

  /** The time for the demotion, the check itself and its report. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private FreshScores() {}

  /** Returns when each replica will have been checked since the failure; null if it has been. */
  static @Nullable Instant dueAt(Copy primary, Copies copies, DecisionIndex index, Instant now) {
    Instant failed = primary.workedUntil();
    Duration wait =
        copies.members().stream()
            .flatMap(r -> index.resources.get(r).monitors().stream())
            .filter(monitor -> monitor.isFor(/* promoted= */ false))
            .map(monitor -> monitor.interval())
            .filter(interval -> interval.compareTo(MAX_INTERVAL) <= 0)
            .max(Comparator.naturalOrder())
            .map(MARGIN::plus)
            .orElse(Duration.ZERO);
    // The failure has the time of another host. A wrong clock can at most double the wait.
    return failed != null && Duration.between(failed, now).abs().compareTo(wait) < 0
        ? failed.plus(wait)
        : null;
  }
}
