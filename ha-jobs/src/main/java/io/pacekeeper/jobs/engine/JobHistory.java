package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.engine.JobOverview.State;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import io.pacekeeper.jobs.status.LedgerRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job with the history of its runs, as {@code pk} and other tools show it. Only the job's node
 * stores the end of a run, so after a crash the stored run still seems to be in progress. Until
 * another node takes the job over, this record corrects that run: to succeeded if the run has
 * committed its work, and to interrupted if it can no longer be running.
 *
 * @param ledger the job's latest runs and its open due times; empty if the job's stored data cannot
 *     be read
 */
public record JobHistory(JobOverview job, JobLedger ledger) {
  public static JobHistory of(
      ResourceStatus resource, SavedCheckpoints saved, ClusterStatus cluster) {
    Instant now = cluster.lastUpdated();
    String node = resource.active().isEmpty() ? null : resource.active().get(0).node();
    JobStatus status;
    JobLedger ledger;
    try {
      status = JobStatus.of(saved.values()).orElse(null);
      ledger = JobLedger.of(saved).orElse(JobLedger.EMPTY);
    } catch (IllegalArgumentException damaged) {
      return unreadable(resource, node, damaged.getMessage());
    }
    if (status == null) {
      return unreadable(resource, node, saved.problem());
    }
    ledger = withWithheld(ledger, status);
    boolean mayStillRun =
        node == null && ledger.runs().stream().anyMatch(run -> mayStillRun(run, cluster));
    if (Completion.isUnreported(status, saved.values())
        && resource.active().stream().noneMatch(JobOverview::isAlive)) {
      status =
          JobRules.succeeded(
              status, status.nextDue(), Objects.requireNonNullElse(saved.savedAt(), now));
      ledger = LedgerRuns.including(ledger, status);
    } else if (node == null && !mayStillRun) {
      ledger = withoutRunning(ledger);
    }
    return new JobHistory(
        new JobOverview(
            resource.id(),
            mayStillRun ? State.UNKNOWN : JobOverview.state(resource, status, now),
            node,
            status,
            saved.problem(),
            ledger.lastFailure(),
            ledger.openCount(),
            JobOverview.failedDue(status, ledger)),
        ledger);
  }

  private static boolean mayStillRun(Entry run, ClusterStatus cluster) {
    return run.result() == Result.RUNNING
        && JobRecord.leasesInGrace(cluster).stream()
            .anyMatch(lost -> lost.node().equals(run.node()) && lost.at().isAfter(run.began()));
  }

  private static JobHistory unreadable(
      ResourceStatus resource, @Nullable String node, @Nullable String problem) {
    return new JobHistory(
        new JobOverview(resource.id(), State.UNKNOWN, node, null, problem, null, 0, null),
        JobLedger.EMPTY);
  }

  /**
   * Returns the job's history with the withheld due times copied from the job's status. A due time
   * is withheld if it may have run before the store was restored from a backup; an administrator
   * decides whether it runs. Nodes of version 0.5 or older store these due times only in the
   * status.
   */
  private static JobLedger withWithheld(JobLedger ledger, JobStatus status) {
    Withheld times = status.setbacks().withheld();
    if (Objects.equals(times, OpenRanges.of(ledger).withheld())) {
      return ledger;
    }
    List<OpenTimes> open = new ArrayList<>(ledger.open());
    open.removeIf(range -> range.reason() == Reason.WITHHELD);
    if (times != null) {
      long count = count(times, status.schedule());
      open.add(
          new OpenTimes(
              times.first(), times.last(), count, Reason.WITHHELD, 0, false, status.schedule()));
      open.sort(Comparator.comparing(OpenTimes::first));
    }
    return Ledgers.withOpen(ledger, new OpenRanges(open, ledger.unlisted()));
  }

  private static long count(Withheld times, String scheduleText) {
    try {
      Schedule schedule = Schedule.parse(scheduleText);
      return 1
          + Stream.iterate(times.first(), times.last()::isAfter, due -> schedule.after(due, due))
              // Limit the count to MAX_CATCH_UP, because a frequent schedule can have millions of
              // due times in the range.
              .limit(JobRules.MAX_CATCH_UP - 1)
              .count();
    } catch (IllegalArgumentException fixedDelay) {
      return times.first().equals(times.last()) ? 1 : 2;
    }
  }

  private static JobLedger withoutRunning(JobLedger ledger) {
    return Ledgers.withRuns(
        ledger,
        ledger.runs().stream()
            .map(run -> run.result() == Result.RUNNING ? interrupted(run) : run)
            .toList(),
        ledger.lastFailure());
  }

  private static Entry interrupted(Entry run) {
    return new Entry(
        run.dueTime(),
        run.attempt(),
        run.node(),
        run.began(),
        null,
        Result.INTERRUPTED,
        Cause.CRASHED,
        run.requested(),
        run.causes());
  }
}
