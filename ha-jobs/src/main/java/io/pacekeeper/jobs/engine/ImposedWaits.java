package io.pacekeeper.jobs.engine;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Adds up how long Pacekeeper itself has delayed a job's next run, for example for lack of a free
 * job thread. The job subtracts this sum from the current time before it decides which due times it
 * has missed, so such a delay never makes a run too late. For example, a job with {@code catchUp =
 * 0} skips a run that is over a minute late. If its run for 03:00 waits five minutes for a thread,
 * the job decides at 03:05 as if it were 03:00, and runs.
 *
 * <p>The sum is only in memory, and is lost when the job moves. So a waiting job with {@code
 * catchUp = 0} stores a timestamp that says "the run is not too late yet": before a stop or a
 * {@code pk resource cleanup}, and every 15 s in case of a crash. The job's next node may begin the
 * run within a minute of that timestamp.
 */
final class ImposedWaits {
  /**
   * If Pacekeeper itself keeps a run waiting for at least this long, a job with {@code catchUp = 0}
   * notes that in the store, so that the job's next node does not skip the run as too late. A
   * shorter wait is not worth a write.
   */
  private static final Duration MIN_DELAY_TO_SAVE = Duration.ofSeconds(1);

  /**
   * How often a job notes in the store that Pacekeeper itself keeps its run waiting. The note keeps
   * the run from being skipped as too late for a minute ({@link JobRules#ON_TIME}), so after a
   * crash the job's next node has at least 45 s to begin the run.
   */
  private static final long SAVE_INTERVAL = Duration.ofSeconds(15).toNanos();

  private @Nullable Long nextSaveNanos;
  private @Nullable Instant due;
  private Duration total = Duration.ZERO;
  private Duration earlier = Duration.ZERO;
  private @Nullable Long sinceNanos;

  /**
   * Starts to measure how long Pacekeeper itself keeps the run for {@code nextDue} waiting. The
   * wait lasts until {@link #end}.
   */
  void begin(Instant nextDue, long nanos) {
    end(nanos);
    add(nextDue, Duration.ZERO);
    sinceNanos = nanos;
  }

  /**
   * Stops measuring how long the next run is kept waiting, and adds that time to the total. Does
   * nothing unless {@link #begin} has started a measurement.
   */
  void end(long nanos) {
    if (sinceNanos != null) {
      total = total.plusNanos(nanos - sinceNanos);
      sinceNanos = null;
    }
  }

  /**
   * Adds a time for which the node has kept the run for {@code nextDue} waiting, such as for a free
   * thread. The total starts at zero again if it belonged to another due time.
   */
  void add(Instant nextDue, Duration waited) {
    if (!nextDue.equals(due)) {
      due = nextDue;
      total = Duration.ZERO;
      earlier = Duration.ZERO;
    }
    total = total.plus(waited);
  }

  /**
   * Records that the cluster has kept its jobs waiting since {@code moment}, because the store was
   * restored from a backup and runs from before the restore might still go on. That wait may have
   * begun before the job came to this node.
   */
  void clusterWaitsSince(Instant moment, Instant now) {
    Instant measured = without(now);
    earlier = Duration.between(JobRules.earlier(moment, measured), measured);
  }

  /**
   * Carries the measured waiting time over to the job's new next due time if that time has passed
   * too, because the same wait has delayed its run. If {@code nextDue} is in the future, the
   * waiting time is discarded.
   */
  void carryOverTo(Instant nextDue, Instant now) {
    due = nextDue.isAfter(now) ? null : nextDue;
  }

  /**
   * Returns the state with a timestamp that says "the next run is only late because Pacekeeper
   * keeps it waiting". Once stored, the timestamp keeps the job from skipping that run after a move
   * or a crash. Only a job with {@code catchUp = 0} skips a run for being over a minute late, so
   * the state of other jobs is returned unchanged, as it is if no run waits or the run is too late
   * anyway.
   *
   * @param permitWait how long the job has been waiting for the node's permission to begin the run
   */
  JobState markOnTime(
      JobState state, JobRules rules, Duration permitWait, Instant now, long nanos) {
    add(state.status().nextDue(), Duration.ZERO);
    Duration all = total.plus(permitWait).plusNanos(sinceNanos == null ? 0 : nanos - sinceNanos);
    boolean waited =
        all.plus(earlier).compareTo(MIN_DELAY_TO_SAVE) >= 0
            || state.status().setbacks().heldUntil() != null;
    return rules.catchUp() == 0
            && waited
            && !DueTimes.firstToRun(rules, state, now.minusMillis(all.toMillis()), earlier)
                .isAfter(now)
        ? state.with(state.marks().withOnTimeAt(now))
        : state;
  }

  /**
   * Returns true once every 15 s while Pacekeeper keeps a run waiting ({@code heldBack}). The job
   * then notes the wait in the store again, so that the run is not skipped as too late after a
   * crash.
   */
  boolean tryBeginPeriodicSave(boolean heldBack, long nanos) {
    boolean saveNow = heldBack && nextSaveNanos != null && nanos - nextSaveNanos >= 0;
    nextSaveNanos = heldBack ? nanos + untilNextSave(nanos) : null;
    return saveNow;
  }

  /**
   * Returns the nanoseconds until the job has to note in the store again that Pacekeeper keeps its
   * run waiting.
   */
  long untilNextSave(long nanos) {
    return nextSaveNanos == null || nanos - nextSaveNanos >= 0
        ? SAVE_INTERVAL
        : nextSaveNanos - nanos;
  }

  /**
   * Returns {@code now} minus the time for which this node has kept the next run waiting. The job
   * judges by the result whether the run is too late.
   */
  Instant without(Instant now) {
    return now.minusMillis(total.toMillis());
  }

  /**
   * Returns how long the cluster had kept its jobs waiting after a restore of the store, not
   * counting the waits that this node has measured. That time does not count toward the lateness of
   * a run.
   */
  Duration earlier() {
    return earlier;
  }
}
