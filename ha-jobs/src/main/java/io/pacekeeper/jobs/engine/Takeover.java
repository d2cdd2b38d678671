package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.JobHost;
import io.pacekeeper.api.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import io.pacekeeper.jobs.status.LedgerRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the state with which an activation goes on from what its predecessor has stored. */
final class Takeover {
  private static final int MAX_TURNED_OFF = 5;

  private Takeover() {}

  static JobState of(
      JobRules rules, JobRecord record, JobHost.@Nullable TurnedOff off, Instant now) {
    JobState stored = JobState.of(record);
    if (stored == null) {
      return new JobState(rules.resumed(null, null, now), JobLedger.EMPTY, Marks.NONE);
    }
    boolean promised = Completion.wasPromised(record.checkpoints());
    JobState state = afterOlderNode(rules, stored, promised);
    if (Completion.isUnreported(stored.status(), record.checkpoints())) {
      state = state.ended(rules, rules.succeeded(state.status(), now), List.of());
    }
    // A run that was to commit a completion has had no effect without one.
    JobStatus resumed =
        (promised ? rules.repeating() : rules).resumed(state.status(), state.marks().latest(), now);
    if (state.status().isRunning()) {
      state =
          state.ended(rules, resumed, List.of(Objects.requireNonNull(resumed.last()).failure()));
      // A run from before the option may have committed.
      boolean doubtful = !promised && rules.exactlyOnce() && !rules.repeatInterrupted();
      state = doubtful ? state.withholdingLast(rules) : state;
    } else {
      state = state.with(resumed);
    }
    state =
        state.with(
            state.marks().withExactlyOnce(state.marks().exactlyOnce() && rules.exactlyOnce()));
    return off == null ? state : turnedOff(state, off, now);
  }

  /** A node of version 0.5 or older keeps only the status, and leaves the ledger as it was. */
  private static JobState afterOlderNode(JobRules rules, JobState stored, boolean promised) {
    JobStatus status = stored.status();
    Withheld withheld = status.setbacks().withheld();
    JobState state = stored;
    if (!Objects.equals(withheld, stored.open().withheld())) {
      state = state.with(state.open().without(range -> range.reason() == Reason.WITHHELD));
      for (Instant due : withheld == null ? List.<Instant>of() : rules.caughtUp(withheld)) {
        state = state.opening(due, Reason.WITHHELD, 0, rules);
      }
    }
    Run last = status.last();
    if (last == null || LedgerRuns.includes(stored.ledger(), status)) {
      return state;
    }
    state = state.with(state.marks().begun(last.dueTime()).withExactlyOnce(promised));
    Entry failure = stored.ledger().lastFailure();
    Instant success = status.lastSuccess();
    if (failure != null && success != null && success.isAfter(failure.began())) {
      JobLedger ledger = state.ledger();
      state =
          state.with(
              new JobLedger(
                  ledger.runs(), null, ledger.open(), ledger.unlisted(), ledger.turnedOff()));
      state =
          rules.owesEach() ? state : state.with(state.open().withoutAllUntil(failure.dueTime()));
    }
    Instant abandoned = status.setbacks().abandoned();
    if (abandoned != null) {
      state = state.opening(abandoned, Reason.FAILED, 1, rules);
    }
    if (status.isRunning()) {
      return state.with(LedgerRuns.including(state.ledger(), status));
    }
    JobState ended =
        state.ended(
            rules, state.status(), last.failure().isEmpty() ? List.of() : List.of(last.failure()));
    boolean held =
        withheld != null
            && withheld.first().equals(last.dueTime())
            && last.result() != Result.SUCCEEDED;
    return held ? ended.withholdingLast(rules) : ended;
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
    return state.with(
        new JobLedger(ledger.runs(), ledger.lastFailure(), ledger.open(), ledger.unlisted(), kept));
  }
}
