package io.pacekeeper.jobs.engine;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Adds up how long Pacekeeper itself has kept the next due time waiting. The job decides what it
 * has missed as if that time had not passed, so no such wait makes a run too late.
 */
final class ImposedWaits {
  /** A shorter wait is not worth a write. */
  private static final Duration WORTH_A_NOTE = Duration.ofSeconds(1);

  /** That leaves a failover three quarters of {@link JobRules#ON_TIME}. */
  private static final long NOTE_EVERY = Duration.ofSeconds(15).toNanos();

  private @Nullable Long noteAtNanos;
  private @Nullable Instant due;
  private Duration total = Duration.ZERO;
  private Duration earlier = Duration.ZERO;
  private @Nullable Long sinceNanos;

  /** The job holds back the run for its next due time, until {@link #end}. */
  void begin(Instant nextDue, long nanos) {
    end(nanos);
    add(nextDue, Duration.ZERO);
    sinceNanos = nanos;
  }

  /** The job no longer holds back a run, if it did. */
  void end(long nanos) {
    if (sinceNanos != null) {
      total = total.plusNanos(nanos - sinceNanos);
      sinceNanos = null;
    }
  }

  /** Adds a wait that the node has measured, and forgets those of another due time. */
  void add(Instant nextDue, Duration waited) {
    if (!nextDue.equals(due)) {
      due = nextDue;
      total = Duration.ZERO;
      earlier = Duration.ZERO;
    }
    total = total.plus(waited);
  }

  /** The whole cluster has waited since this moment, perhaps before the job came to this node. */
  void clusterWaitsSince(Instant moment, Instant now) {
    Instant measured = without(now);
    earlier = Duration.between(JobRules.earlier(moment, measured), measured);
  }

  /** The job goes on with this due time, which has shared the waits if it has come. */
  void goOnWith(Instant nextDue, Instant now) {
    due = nextDue.isAfter(now) ? null : nextDue;
  }

  /**
   * Notes that a waiting run is still on time, before a stop, a crash or a cleanup forgets why it
   * is late.
   *
   * @param asked how long the job has been waiting for a permit
   */
  JobState notedIn(JobState state, JobRules rules, Duration asked, Instant now, long nanos) {
    add(state.status().nextDue(), Duration.ZERO);
    Duration all = total.plus(asked).plusNanos(sinceNanos == null ? 0 : nanos - sinceNanos);
    boolean waited =
        all.plus(earlier).compareTo(WORTH_A_NOTE) >= 0
            || state.status().setbacks().heldUntil() != null;
    return rules.catchUp() == 0
            && waited
            && !DueTimes.firstToRun(rules, state, now.minusMillis(all.toMillis()), earlier)
                .isAfter(now)
        ? state.with(state.marks().withOnTimeAt(now))
        : state;
  }

  /** Returns whether a run has been held back for so long that the store is to hear of it again. */
  boolean takeTurnToNote(boolean heldBack, long nanos) {
    boolean turn = heldBack && noteAtNanos != null && nanos - noteAtNanos >= 0;
    noteAtNanos = heldBack ? nanos + untilNote(nanos) : null;
    return turn;
  }

  /** Returns the nanoseconds until the next such turn. */
  long untilNote(long nanos) {
    return noteAtNanos == null || nanos - noteAtNanos >= 0 ? NOTE_EVERY : noteAtNanos - nanos;
  }

  /** Returns the time as it would be without the measured waits. */
  Instant without(Instant now) {
    return now.minusMillis(total.toMillis());
  }

  /** Returns how long the cluster had waited before those. */
  Duration earlier() {
    return earlier;
  }
}
