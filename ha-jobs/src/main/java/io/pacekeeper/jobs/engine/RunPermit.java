package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobHost;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node's permission for a job to begin a run. It also tells the job whether the store was
 * restored to an earlier state, which may have erased the record of runs.
 *
 * @param waited how long the node has kept the run waiting for a free thread or connection
 * @param restoredAt when the store was last restored, or null; see {@link JobHost#restoredAt}
 * @param restoredApartAt when the store was last restored while the application's tables may have
 *     kept their newer data, or null
 * @param sinceLostLeases how long ago the leases from before the restore have ended, at least; null
 *     if no run from that time can still go on
 * @param waitsEndedAt when an administrator ended the wait for such runs, or null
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
   * Returns how long the job still has to wait after a restore of the store, because a run whose
   * record the restore has erased may still be in progress; zero if there can be no such run.
   */
  Duration lostRunRemaining(RunGrace graces) {
    return sinceLostLeases == null ? Duration.ZERO : graces.ofLostRun(sinceLostLeases);
  }

  /**
   * Returns since when the cluster has kept the job waiting because of a restore of the store, so
   * that this wait does not count as lateness of the next run. Returns null if there was no such
   * wait, or if it ended over a minute before the job asked to begin the run.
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
