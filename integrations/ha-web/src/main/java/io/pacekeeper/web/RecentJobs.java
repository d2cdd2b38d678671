package io.pacekeeper.web;

import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.StatusJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the jobs once for all viewers. Nobody watches checkpoints, because they change so often.
 */
final class RecentJobs {
  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private record Read(List<SavedCheckpoints> all, long atNanos) {}

  private volatile @Nullable Read last;

  String json(ClusterView view, ClusterClient client) {
    // The view of a cluster at rest is old, but a job becomes overdue by time alone.
    return StatusJson.line(
        JobOverview.all(
            view.status().at(Instant.now()), view.cib().resources(), () -> checkpoints(client)));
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
