package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobHost;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node's permission for a job to begin a run, with what the node knows of restores of the
 * store.
 *
 * @param waited how long the node has kept the run waiting for a free thread or connection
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

  /**
   * Returns how much longer a run may still be in progress whose record was lost in a restore of
   * the store; zero if there can be no such run.
   */
  Duration lostRunRemaining(RunGrace graces) {
    return sinceLostLeases == null ? Duration.ZERO : graces.ofLostRun(sinceLostLeases);
  }

  /**
   * Returns when the cluster began to delay its jobs because of a restore of the store. Returns
   * null if there was no such delay, or if it ended over a minute before the job asked for this
   * permit.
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
