package io.pacekeeper.web;

import com.google.common.collect.Lists;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview.State;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A time that the time line marks in a job's lane. The bar there shows only which node had the job.
 *
 * @param from null if it reaches back further than anything known
 * @param until null if it lasts
 */
record JobSpan(Kind kind, @Nullable Instant from, @Nullable Instant until) {
  enum Kind {
    /** From a run that did not succeed until the next success. */
    FAILING,
    RUNNING,
    OVERDUE
  }

  /** Returns the spans in the order in which they are drawn over each other. */
  static List<JobSpan> of(JobHistory history, Instant now) {
    JobStatus status = history.job().status();
    if (status == null) {
      return List.of();
    }
    List<JobSpan> spans = failing(status, history.ledger());
    JobStatus.Run last = status.last();
    State state = history.job().state();
    if (last != null && status.isRunning() && (state == State.RUNNING || state == State.OVERDUE)) {
      spans.add(new JobSpan(Kind.RUNNING, last.began(), null));
    }
    if (state == State.OVERDUE && status.nextRun().isBefore(now)) {
      spans.add(new JobSpan(Kind.OVERDUE, status.nextRun(), null));
    }
    return spans;
  }

  private static List<JobSpan> failing(JobStatus status, JobLedger ledger) {
    List<JobSpan> spans = new ArrayList<>();
    Instant since = null;
    int failures = 0;
    for (JobLedger.Entry run : Lists.reverse(ledger.runs())) {
      if (run.result() == Result.FAILED || run.result() == Result.INTERRUPTED) {
        since = since == null ? run.began() : since;
        failures++;
      } else if (run.result() == Result.SUCCEEDED && since != null) {
        spans.add(new JobSpan(Kind.FAILING, since, run.ended()));
        since = null;
        failures = 0;
      }
    }
    if (since != null) {
      // The ledger has only the last runs.
      spans.add(
          new JobSpan(
              Kind.FAILING, status.failures() > failures ? status.lastSuccess() : since, null));
    }
    return spans;
  }
}
