package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.JobHost;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The node's permission for a job to begin a run. It also tells the job whether the store was
 * restored from a backup. A restore can erase the record of a run that is still in progress on
 * another node, so the job waits until such a run must have ended.
 *
 * @param waited how long the node has kept the run waiting for a free thread or connection
 * @param restoredAt when the store was last restored, or null; see {@link JobHost#restoredAt}
 * @param restoredApartAt when the store was last restored in a way that may have left the
 *     application's own tables unchanged, or null
 * @param sinceLostLeases the minimum time that has passed since the end of the node leases that the
 *     restore erased; null if no run from before the restore can still be in progress
 * @param waitsEndedAt when an administrator cancelled the wait for runs from before the restore, or
 *     null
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
   * Returns since when a restore of the store from a backup has blocked this run, which is the time
   * of the restore. A restore blocks a job until any run that is missing from the backup must have
   * ended. Returns null if there was no such block, or if it ended over a minute before the job
   * asked for this permit.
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
