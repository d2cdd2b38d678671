package io.pacekeeper.cli.resource;

import com.google.common.base.Suppliers;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.engine.RunText;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk job list}. */
@Command(
    name = "list",
    sortOptions = false,
    description = "Shows the last and the next run of each job.")
final class JobList implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private JobCommand parent;

  @Option(names = "--json", description = "Prints JSON.")
  private boolean json;

  record Listing(int schema, String cluster, List<JobOverview> jobs) {}

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.store().shown();
      // What cannot be read would show no job at all.
      ClusterLookup.config(view);
      Supplier<List<SavedCheckpoints>> saved =
          Suppliers.memoize(() -> client.store().checkpoints(null));
      List<JobHistory> jobs = JobOverview.histories(view.status(), view.cib().resources(), saved);
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        List<JobOverview> listed = jobs.stream().map(JobHistory::job).toList();
        out.println(StatusJson.pretty(new Listing(1, client.cluster(), listed)));
      } else if (jobs.isEmpty()) {
        boolean declared =
            view.cib().resources().values().stream().anyMatch(one -> one.handling().job());
        out.println(
            declared
                ? "No job has started yet."
                : "The cluster has no jobs, or all are turned off.");
      } else {
        jobs.forEach(job -> show(job, view.status(), out));
      }
      if (!json && !view.status().droppedClaims().isEmpty()) {
        showDropped(view.status(), saved.get(), out);
      }
      out.flush();
    }
    return ExitStatus.DONE;
  }

  /**
   * Lists the jobs that are still paused, although no application declares them any more. Their
   * definitions are gone, so only their checkpoints show that they were jobs.
   */
  private static void showDropped(
      ClusterStatus status, List<SavedCheckpoints> saved, PrintWriter out) {
    for (SavedCheckpoints one : saved) {
      List<ClusterStatus.Claim> claims = status.droppedClaims().get(one.resource());
      if (claims != null && JobStatus.isIn(one.values())) {
        List<String> owners = claims.stream().map(ClusterStatus.Claim::owner).toList();
        out.println(
            one.resource() + ": dropped, and still paused by " + String.join(" and ", owners));
      }
    }
  }

  static String heading(JobOverview job, boolean paused) {
    return job.id()
        + ": "
        + DisplayText.word(job.state())
        + (job.node() == null ? "" : " on " + job.node())
        + (job.state() != JobOverview.State.PAUSED && paused ? ", and paused" : "");
  }

  /** The state of a job that is paused during a run says "running" until that run ends. */
  static boolean isPaused(JobOverview job, ClusterStatus cluster) {
    return cluster.resources().stream()
        .anyMatch(one -> one.id().equals(job.id()) && one.targetRole() == TargetRole.STOPPED);
  }

  static String nextRun(JobOverview job, JobStatus status, boolean paused) {
    if (job.state() == JobOverview.State.STOPPED) {
      return "none while it is stopped";
    } else if (JobOverview.awaitsRequest(status)) {
      return "on request";
    }
    return DueTimeText.of(status.nextRun())
        + (status.retryAt() == null ? "" : ", a retry")
        + (isAheadOfClock(job, status) ? ", because a clock is or was wrong" : "")
        + (paused ? ", if it is resumed by then" : "");
  }

  private static boolean isAheadOfClock(JobOverview job, JobStatus status) {
    return job.state() == JobOverview.State.OVERDUE && status.nextRun().isAfter(Instant.now());
  }

  private static void show(JobHistory history, ClusterStatus cluster, PrintWriter out) {
    JobOverview job = history.job();
    boolean paused = isPaused(job, cluster);
    out.println(heading(job, paused));
    JobStatus status = job.status();
    if (status == null) {
      out.println("  " + UserText.line(String.valueOf(job.problem())));
      return;
    }
    Entry last = history.ledger().runs().stream().findFirst().orElse(null);
    out.println("  schedule: " + CronSchedule.shown(status.schedule()));
    out.println("  last run: " + (last == null ? "none" : text(last)));
    if (last != null) {
      out.println("  its due time: " + DueTimeText.of(last.dueTime()));
    }
    Entry failure = job.lastFailure();
    if (failure != null && !failure.equals(last)) {
      out.println("  last failure: " + text(failure));
    }
    out.println("  next run: " + nextRun(job, status, paused));
    JobStatus.Count inARow = status.setbacks().inARow();
    if (!inARow.equals(JobStatus.Count.ZERO)) {
      out.println("  in a row: %s failed, %s crashed".formatted(inARow.thrown(), inARow.crashed()));
    }
    if (job.openCount() > 0) {
      out.println(
          "  open due times: %s; see pk job history %s".formatted(job.openCount(), job.id()));
    }
  }

  private static String text(Entry run) {
    return DisplayText.time(run.began())
        + (run.attempt() == 1 ? "" : ", attempt " + run.attempt())
        + ", "
        + RunText.result(run)
        + RunText.causes(run);
  }
}
