package io.pacekeeper.jobs.status;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Enters the last run of a status into a ledger. */
@ToolApi
public final class LedgerRuns {
  private LedgerRuns() {}

  /** Returns false if the status is ahead of the ledger, as when an older node has stored it. */
  public static boolean includes(JobLedger ledger, JobStatus status) {
    Run last = status.last();
    List<Entry> runs = ledger.runs();
    return last == null
        || (!runs.isEmpty() && isOf(runs.get(0), last) && runs.get(0).result() == last.result());
  }

  /** Returns the ledger with as much of the last run as the status tells. */
  public static JobLedger including(JobLedger ledger, JobStatus status) {
    if (includes(ledger, status)) {
      return ledger;
    }
    String failure = Objects.requireNonNull(status.last()).failure();
    return with(ledger, status, "", false, failure.isEmpty() ? List.of() : List.of(failure));
  }

  /**
   * Returns the ledger with a run that has begun or ended. An end keeps what its begin has noted.
   */
  public static JobLedger with(
      JobLedger ledger, JobStatus status, String node, boolean requested, List<String> causes) {
    Run run = Objects.requireNonNull(status.last());
    List<Entry> runs = new ArrayList<>(ledger.runs());
    Entry begun = !runs.isEmpty() && isOf(runs.get(0), run) ? runs.remove(0) : null;
    // An older node has taken over from such a run, and has not noted its end.
    runs.removeIf(other -> other.result() == Result.RUNNING);
    Entry entry =
        new Entry(
            run.dueTime(),
            run.attempt(),
            begun == null ? node : begun.node(),
            run.began(),
            run.ended(),
            run.result(),
            status.setbacks().cause(),
            begun == null ? requested : begun.requested(),
            causes);
    runs.add(0, entry);
    Entry before = ledger.lastFailure();
    Entry failure =
        switch (run.result()) {
          case RUNNING -> before;
          case SUCCEEDED -> null;
          case FAILED -> entry;
          case INTERRUPTED -> before != null && before.result() == Result.FAILED ? before : entry;
        };
    return new JobLedger(
        runs,
        failure,
        ledger.open(),
        ledger.unlisted(),
        ledger.turnedOff(),
        ledger.skipped(),
        ledger.dropped());
  }

  private static boolean isOf(Entry entry, Run run) {
    return entry.dueTime().equals(run.dueTime())
        && entry.attempt() == run.attempt()
        && entry.began().equals(run.began());
  }
}
