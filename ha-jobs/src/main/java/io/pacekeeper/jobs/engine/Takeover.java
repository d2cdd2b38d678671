package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Computes the state with which a job starts on a node, from the record that the job has last
 * stored on any node. For example, a run that is stored as in progress becomes a success if its
 * {@link Completion} proves that it has committed its work, and otherwise counts as crashed.
 */
final class Takeover {
  private static final int MAX_TURNED_OFF = 5;

  private Takeover() {}

  static JobState of(JobRules rules, JobRecord record, List<JobHost.TurnedOff> off, Instant now) {
    JobState stored = JobState.of(record);
    if (stored == null) {
      return new JobState(rules.resumed(null, now), JobLedger.EMPTY, JobBookkeeping.NONE);
    }
    boolean beganExactlyOnce = Completion.beganExactlyOnce(record.checkpoints());
    JobState state = OlderRecords.updated(rules, stored, beganExactlyOnce);
    for (JobHost.TurnedOff time : off) {
      state = turnedOff(state, time, now);
    }
    state = DueTimes.rescheduled(rules, state, now);
    if (Completion.isUnreported(stored.status(), record.checkpoints())) {
      state = state.ended(rules, rules.succeeded(state.status(), now), List.of());
    }
    // A run with exactlyOnce commits its work and a record of its success in one transaction. If
    // such a run has crashed without leaving that record, it has done nothing, so repeat it.
    JobStatus resumed = (beganExactlyOnce ? rules.repeating() : rules).resumed(state.status(), now);
    if (state.status().isRunning()) {
      state =
          state.ended(rules, resumed, List.of(Objects.requireNonNull(resumed.last()).failure()));
      // If exactlyOnce was turned on only after the crashed run began, no record says whether that
      // run has committed its work. So do not repeat the run, but list its due time for an
      // administrator to check.
      boolean mayHaveCommitted =
          !beganExactlyOnce && rules.exactlyOnce() && !rules.repeatInterrupted();
      state = mayHaveCommitted ? state.withholdingLast(rules) : state;
    } else {
      state = state.with(resumed);
    }
    return state.with(
        state
            .bookkeeping()
            .withExactlyOnce(state.bookkeeping().exactlyOnce() && rules.exactlyOnce()));
  }

  private static JobState turnedOff(JobState state, JobHost.TurnedOff off, Instant now) {
    Instant from = JobRules.inMillis(off.from());
    Instant until =
        JobRules.inMillis(JobRules.earlier(Objects.requireNonNullElse(off.until(), now), now));
    if (!from.isBefore(until)) {
      return state;
    }
    JobLedger ledger = state.ledger();
    List<TurnedOff> all = new ArrayList<>(ledger.turnedOff());
    all.removeIf(other -> !other.until().isBefore(from));
    all.add(new TurnedOff(from, until));
    List<TurnedOff> kept = all.subList(Math.max(0, all.size() - MAX_TURNED_OFF), all.size());
    return state.with(Ledgers.withTurnedOff(ledger, kept));
  }
}
