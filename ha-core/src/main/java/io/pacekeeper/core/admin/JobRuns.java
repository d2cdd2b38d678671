package io.pacekeeper.core.admin;

import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the runs of jobs that a change would interrupt. */
public final class JobRuns {
  private JobRuns() {}

  /** Returns the jobs that a verb would stop, even if they are in a run. */
  public static Set<String> stoppedBy(Verb verb, ClusterView view, Requester caller) {
    Set<String> jobs =
        new TreeSet<>(Sets.filter(view.observed().activities().keySet(), id -> isJob(view, id)));
    if (!jobs.isEmpty()) {
      jobs.retainAll(StopEffects.forced(view, Edits.after(view, verb.plan(view, caller).writes())));
    }
    return jobs;
  }

  /**
   * Returns a warning for each of these jobs that is in a run.
   *
   * @param view includes their checkpoints
   */
  public static List<String> warnings(Set<String> jobs, ClusterView view) {
    return jobs.stream()
        .filter(job -> saved(view, job).filter(one -> JobRecord.hasRunIn(one.values())).isPresent())
        .map(job ->
            "job %s is in a run, which is interrupted unless it ends within the job's stopTimeout"
                .formatted(job))
        .toList();
  }

  static boolean isJob(ClusterView view, String id) {
    ResourceDefinition definition = view.cib().resources().get(id);
    return definition != null && definition.handling().job();
  }

  static Optional<SavedCheckpoints> saved(ClusterView view, String job) {
    Stored stored = ClusterLookup.stored(view, DocumentKey.checkpoints(job));
    return stored == null
        ? Optional.empty()
        : Optional.of(CheckpointLookup.shown(List.of(stored)).get(0));
  }
}
