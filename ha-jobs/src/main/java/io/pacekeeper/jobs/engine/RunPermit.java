package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobHost;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node's answer that a run may begin, with what it knows of the store's losses.
 *
 * @param waited how long the node has kept the run waiting
 * @param restoredAt see {@link JobHost#restoredAt}
 * @param restoredApartAt see {@link JobHost#restoredApartAt}
 * @param sinceLostLeases see {@link JobHost#sinceLostLeases}
 * @param waitsEndedAt see {@link JobHost#waitsEndedAt}
 */
public record RunPermit(
    Duration waited,
    @Nullable Instant restoredAt,
    @Nullable Instant restoredApartAt,
    @Nullable Duration sinceLostLeases,
    @Nullable Instant waitsEndedAt) {

  Restores restores() {
    return new Restores(
        restoredAt == null ? null : JobRules.inMillis(restoredAt),
        restoredApartAt == null ? null : JobRules.inMillis(restoredApartAt));
  }

  /** Returns how much longer a run that the store has lost may go on. */
  Duration lostRun(RunGrace graces) {
    return sinceLostLeases == null ? Duration.ZERO : graces.ofLostRun(sinceLostLeases);
  }

  /**
   * Returns when the cluster began to wait for what the store has lost; null if that is well over.
   */
  @Nullable Instant lossAwaitedSince(RunGrace graces, Instant now) {
    Duration slack = waited.plus(JobRules.ON_TIME);
    boolean recent =
        sinceLostLeases == null
            ? waitsEndedAt != null && !waitsEndedAt.plus(slack).isBefore(now)
            : !graces.ofLostRun(sinceLostLeases.minus(slack)).isZero();
    return recent ? restoredAt : null;
  }
}
