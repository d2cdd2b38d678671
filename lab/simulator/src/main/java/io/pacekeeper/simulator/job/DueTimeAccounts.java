package io.pacekeeper.simulator.job;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.LedgerText;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares each record that a job stores with what its code has done. No due time begins after its
 * success was stored. In a job that is set to lose nothing, each past due time has succeeded, has
 * attempts left, or is open or skipped in the ledger.
 */
final class DueTimeAccounts implements Invariant {
  private final Duration period;
  private final Predicate<String> losesNothing;
  private final Multimap<String, Instant> succeeded = HashMultimap.create();
  private final Multimap<String, Instant> storedSuccesses = HashMultimap.create();

  /** The oldest due time of each job that has to be accounted for. */
  private final Map<String, Instant> oldest = new HashMap<>();

  DueTimeAccounts(Duration period, Predicate<String> losesNothing) {
    this.period = period;
    this.losesNothing = losesNothing;
  }

  void begins(String id, Instant due) {
    SimulatedJobs.require(
        !storedSuccesses.containsEntry(id, due),
        "NoDueTimeBeginsTwice",
        id + " begins " + due + " after its success");
  }

  void succeeded(String id, Instant due) {
    succeeded.put(id, due);
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.StoreWentBack
        || happening instanceof Happening.ReplicaPromoted) {
      storedSuccesses.clear();
    } else if (happening instanceof Happening.Written written) {
      written.changes().stream()
          .filter(change -> change.key().kind() == DocumentKey.Kind.CHECKPOINTS)
          .forEach(this::check);
    }
  }

  private void check(DocumentChange change) {
    String id = change.key().node();
    Stored after = change.after();
    CheckpointsDocument document = after == null ? null : after.as(CheckpointsDocument.class);
    JobStatus status = document == null ? null : JobStatus.of(document.values()).orElse(null);
    if (document == null || status == null) {
      oldest.remove(id);
      storedSuccesses.removeAll(id);
      return;
    }
    JobStatus.Run last = status.last();
    if (last != null && last.result() == JobStatus.Result.SUCCEEDED) {
      storedSuccesses.put(id, last.dueTime());
    }
    if (losesNothing.test(id)) {
      Instant first =
          oldest.computeIfAbsent(id, any -> last == null ? status.nextDue() : last.dueTime());
      requireAccounts(id, first, status, LedgerText.parse(document.ledger()));
    }
  }

  private void requireAccounts(String id, Instant first, JobStatus status, JobLedger ledger) {
    for (Instant due = first; due.isBefore(status.nextDue()); due = due.plus(period)) {
      if (!succeeded.containsEntry(id, due)
          && !hasAttemptsLeft(due, status)
          && !isIn(due, ledger)) {
        throw new AssertionError(
            "EachDueTimeIsAccountedFor: " + id + " has lost " + due + ": " + status + " " + ledger);
      }
    }
  }

  private static boolean hasAttemptsLeft(Instant due, JobStatus status) {
    JobStatus.Run last = status.last();
    return last != null
        && last.dueTime().equals(due)
        && (status.isRunning() || status.retryAt() != null);
  }

  private static boolean isIn(Instant due, JobLedger ledger) {
    JobLedger.Unlisted unlisted = ledger.unlisted();
    return (unlisted != null && !due.isAfter(unlisted.last()))
        || ledger.skipped().stream()
            .anyMatch(times -> !due.isBefore(times.first()) && !due.isAfter(times.last()))
        || ledger.open().stream()
            .anyMatch(times -> !due.isBefore(times.first()) && !due.isAfter(times.last()));
  }
}
