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
   * How often a job stores a timestamp while Pacekeeper itself keeps its run waiting. For one
   * minute after that timestamp ({@link JobRules#ON_TIME}), the run is not skipped as too late. So
   * after a crash, the job's next node has at least 45 s to begin the run.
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
   * Records that the cluster has kept the job waiting since {@code moment}, when the store was
   * restored from a backup. After a restore, jobs wait until any run that the backup does not know
   * of must have ended. This wait may have begun before the job came to this node.
   */
  void clusterWaitsSince(Instant moment, Instant now) {
    Instant measured = without(now);
    earlier = Duration.between(JobRules.earlier(moment, measured), measured);
  }

  /**
   * Called with the job's next due time after the job has skipped any missed due times. If {@code
   * nextDue} has passed, the waiting time measured so far applies to its run, too. If {@code
   * nextDue} is in the future, the waiting time is discarded.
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
        ? state.with(state.marks().withOnTimeAt(now))
        : state;
  }

  /**
   * Returns whether the job has to store a new timestamp now, as made by {@link #markOnTime}. That
   * is the case once every 15 s while a run is kept waiting. After a crash, the timestamp keeps the
   * run from being skipped as too late.
   *
   * @param heldBack whether Pacekeeper itself is keeping the job's next run waiting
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
   * Returns how long the next run had to wait because the store was restored from a backup. This
   * time does not count as lateness of the run. It leaves out the waits that {@link #without}
   * already subtracts.
   */
  Duration earlier() {
    return earlier;
  }
}
