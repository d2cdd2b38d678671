package io.pacekeeper.web;

import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.JsonObject;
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

  record Details(JsonObject job, JobLedger ledger) {}

  private volatile @Nullable Read last;

  String json(ClusterView view, ClusterClient client) {
    // The view of a cluster at rest is old, but a job becomes overdue by time alone.
    Instant now = Instant.now();
    return StatusJson.line(
        JobOverview.histories(
                view.status().at(now), view.cib().resources(), () -> checkpoints(client))
            .stream()
            .map(one -> row(one, now))
            .toList());
  }

  /** Returns one job with its ledger, which would be too much for the list. */
  String historyJson(String id, ClusterView view, ClusterClient client) {
    Supplier<List<SavedCheckpoints>> saved =
        () -> checkpoints(client).stream().filter(one -> one.resource().equals(id)).toList();
    Instant now = Instant.now();
    return JobOverview.histories(view.status().at(now), view.cib().resources(), saved).stream()
        .findFirst()
        .map(one -> StatusJson.line(new Details(row(one, now), one.ledger())))
        .orElseThrow(() -> new Refusal(HttpServletResponse.SC_NOT_FOUND, "unknownName", id));
  }

  /**
   * Returns a job with its failures since the last success, unless a cleanup has acknowledged them.
   */
  private static JsonObject row(JobHistory history, Instant now) {
    JobStatus status = history.job().status();
    return StatusJson.fields(history.job())
        .put(
            "failures",
            status == null ? 0 : JobOverview.unacknowledgedFailures(status, history.ledger()))
        .put("schedule", status == null ? null : CronSchedule.shown(status.schedule()))
        .put("spans", JobSpan.of(history, now));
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
