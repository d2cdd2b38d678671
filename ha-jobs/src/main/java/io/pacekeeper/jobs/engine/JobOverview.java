package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One row in the list of jobs that {@code pk} and the web page show.
 *
 * @param node the node on which the job is or may be active, or null
 * @param status the job's stored status; null if the status cannot be read
 * @param problem why the job's stored data cannot be read, or null
 * @param lastFailure the last failed run in the job's history, or null
 * @param openCount the number of open due times
 * @param failedDue the due time of the last run, if that due time is open; else null
 */
public record JobOverview(
    String id,
    State state,
    @Nullable String node,
    @Nullable JobStatus status,
    @Nullable String problem,
    JobLedger.@Nullable Entry lastFailure,
    long openCount,
    @Nullable Instant failedDue) {
  /**
   * How late a run must be before the job is listed as overdue. The monitoring alert for late jobs
   * uses the same time.
   */
  private static final Duration LATE = Duration.ofMinutes(5);

  /**
   * The state of a job, as the list of jobs shows it.
   *
   * <p>A job is {@code STOPPED} if it is active on no node. It is {@code OVERDUE} if its next run
   * is more than five minutes late, even if the previous run is still in progress.
   */
  public enum State {
    WAITING,
    RUNNING,
    OVERDUE,
    PAUSED,
    STOPPED,
    UNKNOWN
  }

  /**
   * Returns the values that a started job or service has saved in the store (its checkpoints), or
   * an empty map if it is not declared to have checkpoints.
   */
  public static Map<String, String> checkpoints(Activation activation) {
    try {
      return JobHost.of(activation).confirmed().orElseGet(() -> activation.checkpoints().all());
    } catch (IllegalStateException | UnsupportedOperationException none) {
      return Map.of();
    }
  }

  /**
   * Returns the declared jobs that have ever started, sorted by id.
   *
   * @param saved reads the values that all jobs and services have saved in the store; called only
   *     if a job is declared
   */
  public static List<JobOverview> all(
      ClusterStatus cluster,
      Map<String, ResourceDefinition> declared,
      Supplier<List<SavedCheckpoints>> saved) {
    return histories(cluster, declared, saved).stream().map(JobHistory::job).toList();
  }

  /**
   * Returns the declared jobs that have ever started, each with the history of its runs, sorted by
   * id.
   */
  public static List<JobHistory> histories(
      ClusterStatus cluster,
      Map<String, ResourceDefinition> declared,
      Supplier<List<SavedCheckpoints>> saved) {
    Map<String, ResourceStatus> candidates = new HashMap<>();
    for (ResourceStatus resource : cluster.resources()) {
      ResourceDefinition definition = declared.get(resource.id());
      if (definition != null && definition.handling().job() && definition.cloning() == null) {
        candidates.put(resource.id(), resource);
      }
    }
    if (candidates.isEmpty()) {
      return List.of();
    }
    List<JobHistory> jobs = new ArrayList<>();
    for (SavedCheckpoints one : saved.get()) {
      ResourceStatus resource = candidates.get(one.resource());
      if (resource != null && (one.problem() != null || JobStatus.isIn(one.values()))) {
        jobs.add(JobHistory.of(resource, one, cluster));
      }
    }
    return List.copyOf(jobs);
  }

  /**
   * Returns whether a job has no scheduled run and no pending retry, so only a request can run it.
   */
  public static boolean awaitsRequest(JobStatus status) {
    return status.nextRun().equals(CronSchedule.NEVER);
  }

  /**
   * Returns the number of failures since the job's last success, or 0 if an administrator has
   * acknowledged them with {@code pk resource cleanup} for this job.
   *
   * <p>The cleanup itself is not stored, so this method looks for its two effects: the count of
   * consecutive failures is zero, and the last failed due time is not open.
   *
   * <p>A cleanup of all resources only resets the count, so it acknowledges the failures only if
   * that due time is not open anyway, as while a retry is pending.
   */
  public static long unacknowledgedFailures(JobStatus status, JobLedger ledger) {
    JobLedger.Entry last =
        ledger.runs().stream().filter(run -> run.cause() != null).findFirst().orElse(null);
    if (last == null
        || OpenRanges.of(ledger).contains(last.dueTime())
        || !status.setbacks().inARow().equals(JobStatus.Count.ZERO)) {
      return status.failures();
    }
    // The count of consecutive failures is zero, which normally means that a cleanup has reset it.
    // But a run that a stop of the job has cut short does not raise that count. For such a run, the
    // only evidence of a cleanup is that its due time is listed as dropped.
    Instant due = last.dueTime();
    boolean acknowledged =
        last.cause() != JobStatus.Cause.GAVE_UP
            || ledger.dropped().stream()
                .anyMatch(span -> !due.isBefore(span.first()) && !due.isAfter(span.last()));
    return acknowledged ? 0 : status.failures();
  }

  static @Nullable Instant failedDue(JobStatus status, JobLedger ledger) {
    JobStatus.Run last = status.last();
    return last != null && OpenRanges.of(ledger).contains(last.dueTime()) ? last.dueTime() : null;
  }

  static State state(ResourceStatus resource, JobStatus status, Instant now) {
    if (resource.active().isEmpty()) {
      return resource.targetRole() == TargetRole.STOPPED ? State.PAUSED : State.STOPPED;
    }
    if (resource.active().stream().noneMatch(JobOverview::isAlive)) {
      return State.UNKNOWN;
    }
    if (resource.targetRole() == TargetRole.STOPPED && !status.isRunning()) {
      return State.PAUSED;
    }
    if (status.overdue(now).compareTo(LATE) > 0) {
      return State.OVERDUE;
    }
    return status.isRunning() ? State.RUNNING : State.WAITING;
  }

  static boolean isAlive(Activity one) {
    return one.confirmed()
        && (one.phase() == ClusterStatus.Phase.STARTED
            || one.phase() == ClusterStatus.Phase.STOPPING);
  }
}
