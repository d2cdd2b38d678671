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
 *
 * <p>After the store was restored from a backup, all jobs are inactive for a while, so none can
 * store that timestamp. The time from the restore until the job may run again therefore does not
 * count as lateness either.
 */
final class ImposedWaits {
  /**
   * The shortest delay of a run that is worth a write to the store. A job with {@code catchUp = 0}
   * skips late runs, unless Pacekeeper itself has delayed them. The job notes such a delay in the
   * store, so that a node that takes the job over does not skip the run.
   */
  private static final Duration MIN_DELAY_TO_SAVE = Duration.ofSeconds(1);

  /**
   * How often a job writes "the next run is not too late yet" to the store while Pacekeeper delays
   * that run, for example for lack of a free thread. Each note is valid for a minute ({@link
   * JobRules#ON_TIME}), so after a crash another node has at least 45 s to begin the run.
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
   * Records that the next run has been blocked since {@code moment}, when the store was restored
   * from a backup, so that this time does not count as lateness. After a restore, a job begins no
   * run for a while, because a run that is missing from the backup may still be in progress.
   */
  void clusterWaitsSince(Instant moment, Instant now) {
    Instant measured = without(now);
    earlier = Duration.between(JobRules.earlier(moment, measured), measured);
  }

  /**
   * Transfers the time for which Pacekeeper has delayed the job to the run for {@code nextDue}, so
   * that the delay does not count as that run's lateness. Discards the delay if {@code nextDue} is
   * still in the future. Called after the job has skipped its missed due times.
   */
  void carryOverTo(Instant nextDue, Instant now) {
    due = nextDue.isAfter(now) ? null : nextDue;
  }

  /**
   * Returns the state with a timestamp that says "the next run is only late because Pacekeeper
   * keeps it waiting". Once stored, the timestamp keeps the job from skipping that run after a move
   * or a crash. Returns the state unchanged in these cases:
   *
   * <ul>
   *   <li>the job's {@code catchUp} is not 0, so the job makes up for a late run anyway;
   *   <li>Pacekeeper has not kept a run waiting, or only for less than a second;
   *   <li>the run would be too late even without the wait.
   * </ul>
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
        ? state.with(state.bookkeeping().withOnTimeAt(now))
        : state;
  }

  /**
   * Returns true once every 15 s while Pacekeeper delays the job's next run. The caller then notes
   * the delay in the store ({@link #markOnTime}), so that the run is not skipped as too late if
   * this node crashes.
   *
   * @param heldBack whether the run is being delayed now, for example for lack of a free thread
   */
  boolean tryBeginPeriodicSave(boolean heldBack, long nanos) {
    boolean saveNow = heldBack && nextSaveNanos != null && nanos - nextSaveNanos >= 0;
    nextSaveNanos = heldBack ? nanos + untilNextSave(nanos) : null;
    return saveNow;
  }

  /**
   * Returns the nanoseconds until the next periodic save. While Pacekeeper delays a run, the job
   * notes the delay in the store every 15 s, so that the run is not skipped as too late after a
   * crash.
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
   * Returns how long a restore of the store from a backup has blocked the next run, apart from the
   * waiting that this node has measured itself. For example, if the restore was five minutes ago
   * and this node has measured two minutes of waiting, the result is three minutes.
   */
  Duration earlier() {
    return earlier;
  }
}
