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
 * <p>The sum is only in memory. So a waiting job with {@code catchUp = 0} stores that its run is
 * still on time: before a stop or a cleanup, and every 15 s in case of a crash. The job's next node
 * counts the minute from that stored moment.
 */
final class ImposedWaits {
  /**
   * The shortest delay for which a job stores that its waiting run is on time. A shorter delay is
   * not worth a write to the store.
   */
  private static final Duration MIN_DELAY_TO_SAVE = Duration.ofSeconds(1);

  /**
   * How often a waiting run stores that it is on time. After a crash, the job's next node has at
   * least 45 s of the minute {@link JobRules#ON_TIME} left to begin the run.
   */
  private static final long SAVE_INTERVAL = Duration.ofSeconds(15).toNanos();

  private @Nullable Long nextSaveNanos;
  private @Nullable Instant due;
  private Duration total = Duration.ZERO;
  private Duration earlier = Duration.ZERO;
  private @Nullable Long sinceNanos;

  /**
   * Starts to measure a delay of the run for {@code nextDue}. The delay lasts until {@link #end}.
   */
  void begin(Instant nextDue, long nanos) {
    end(nanos);
    add(nextDue, Duration.ZERO);
    sinceNanos = nanos;
  }

  /** Stops measuring the current delay of a run, if there is a delay, and adds it to the total. */
  void end(long nanos) {
    if (sinceNanos != null) {
      total = total.plusNanos(nanos - sinceNanos);
      sinceNanos = null;
    }
  }

  /**
   * Adds a delay that the node has measured for the run of {@code nextDue}. The total starts at
   * zero again if it belonged to another due time.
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
   * Records that the whole cluster has delayed its jobs since {@code moment}, because the store was
   * restored. That may have been before the job came to this node.
   */
  void clusterWaitsSince(Instant moment, Instant now) {
    Instant measured = without(now);
    earlier = Duration.between(JobRules.earlier(moment, measured), measured);
  }

  /**
   * Keeps the measured delays for the job's new next due time if that time has passed, because its
   * run was delayed as well. Otherwise the delays are discarded.
   */
  void carryOverTo(Instant nextDue, Instant now) {
    due = nextDue.isAfter(now) ? null : nextDue;
  }

  /**
   * Returns the state with a mark that the waiting run is on time now, so that a stop, a crash or a
   * cleanup does not lose the reason for its delay. Returns the state unchanged unless the job has
   * {@code catchUp = 0} and a delayed run that is still on time.
   *
   * @param permitWait how long the job has been waiting for the node's permit to begin the run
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
   * Returns true once every 15 s while a run is delayed: the job then has to store again that the
   * run is on time.
   */
  boolean tryBeginPeriodicSave(boolean heldBack, long nanos) {
    boolean saveNow = heldBack && nextSaveNanos != null && nanos - nextSaveNanos >= 0;
    nextSaveNanos = heldBack ? nanos + untilNextSave(nanos) : null;
    return saveNow;
  }

  /** Returns the nanoseconds until a delayed run next has to store that it is on time. */
  long untilNextSave(long nanos) {
    return nextSaveNanos == null || nanos - nextSaveNanos >= 0
        ? SAVE_INTERVAL
        : nextSaveNanos - nanos;
  }

  /** Returns {@code now} minus the total of the delays that were measured on this node. */
  Instant without(Instant now) {
    return now.minusMillis(total.toMillis());
  }

  /**
   * Returns how long the cluster had delayed its jobs after a restore of the store, before the
   * delays that this node has measured.
   */
  Duration earlier() {
    return earlier;
  }
}
