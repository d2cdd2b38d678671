package io.pacekeeper.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.StatusJson;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the jobs once for all viewers. Nobody watches checkpoints, because they change so often.
 */
final class RecentJobs {
  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private record Read(List<SavedCheckpoints> all, long atNanos) {}

  /**
   * A job in the list.
   *
   * @param failures the number of failures since the last success, or 0 if a cleanup has
   *     acknowledged them
   */
  record Row(@JsonUnwrapped JobOverview job, long failures, List<JobSpan> spans) {
    static Row of(JobHistory history, Instant now) {
      JobStatus status = history.job().status();
      return new Row(
          history.job(),
          status == null ? 0 : JobOverview.unacknowledgedFailures(status, history.ledger()),
          JobSpan.of(history, now));
    }
  }

  record Details(Row job, JobLedger ledger) {}

  private volatile @Nullable Read last;

  String json(ClusterView view, ClusterClient client) {
    // The view of a cluster at rest is old, but a job becomes overdue by time alone.
    Instant now = Instant.now();
    return StatusJson.line(
        JobOverview.histories(
                view.status().at(now), view.cib().resources(), () -> checkpoints(client))
            .stream()
            .map(one -> Row.of(one, now))
            .toList());
  }

  /** Returns one job with its ledger, which would be too much for the list. */
  String historyJson(String id, ClusterView view, ClusterClient client) {
    Supplier<List<SavedCheckpoints>> saved =
        () -> checkpoints(client).stream().filter(one -> one.resource().equals(id)).toList();
    Instant now = Instant.now();
    return JobOverview.histories(view.status().at(now), view.cib().resources(), saved).stream()
        .findFirst()
        .map(one -> StatusJson.line(new Details(Row.of(one, now), one.ledger())))
        .orElseThrow(() -> new Refusal(HttpServletResponse.SC_NOT_FOUND, "unknownName", id));
  }

  private List<SavedCheckpoints> checkpoints(ClusterClient client) {
    Read read = last;
    if (read == null || System.nanoTime() - read.atNanos() > FRESH_NANOS) {
      read = new Read(client.store().checkpoints(null), System.nanoTime());
      last = read;
    }
    return read.all();
  }
}
