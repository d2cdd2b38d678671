package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Computes how long the promotion scores may be outdated after a primary has failed. Services set
 * their scores in their health checks. So a replica that is checked every 5 s seems to be behind
 * for up to 5 s after the last write, and a demoted primary may still report INFINITY.
 */
final class FreshScores {
  /**
   * A promotion waits for new scores only from health checks that run at least this often. So the
   * wait is no longer than the longest backoff before a failed service is retried, plus the margin.
   */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

  /** Added to the wait, to allow for the primary's demotion, the health check and its report. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private FreshScores() {}

  /**
   * Returns when every replica will have had a health check since the primary's failure, or null if
   * there is nothing to wait for.
   */
  static @Nullable Instant dueAt(
      Replica primary, Replicas replicas, DecisionIndex index, Instant now) {
    Instant failed = primary.workedUntil();
    Duration wait =
        replicas.members().stream()
            .flatMap(r -> index.resources.get(r).monitors().stream())
            .filter(monitor -> monitor.isFor(/* promoted= */ false))
            .map(monitor -> monitor.interval())
            .filter(interval -> interval.compareTo(MAX_INTERVAL) <= 0)
            .max(Comparator.naturalOrder())
            .map(MARGIN::plus)
            .orElse(Duration.ZERO);
    // The time of the failure comes from another host's clock, and so may lie in the future. abs()
    // limits the wait to twice its normal length in that case.
    return failed != null && Duration.between(failed, now).abs().compareTo(wait) < 0
        ? failed.plus(wait)
        : null;
  }
}
