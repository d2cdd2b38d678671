package io.pacekeeper.core.admin;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The runs of jobs that may go on in their graces, although no node counts as running them. */
public final class LingeringRuns {
  private LingeringRuns() {}

  /** A run that may go on, with the checkpoints that say so. */
  record Run(Stored stored, CheckpointsDocument checkpoints, Grace grace) {
    String job() {
      return stored.key().node();
    }

    boolean isIn(List<Run> others) {
      return others.stream()
          .anyMatch(
              other ->
                  other.job().equals(job()) && other.checkpoints.token() == checkpoints.token());
    }

    /** Returns the write that says that it is over. */
    Transaction.Step end() {
      return Transaction.write(stored.key(), stored, checkpoints.withoutGrace());
    }
  }

  /** Returns those of the checkpoints in a view, which were read before its other documents. */
  static List<Run> in(ClusterView view) {
    List<Run> runs = new ArrayList<>();
    for (Stored stored : view.stored()) {
      if (stored.document() instanceof CheckpointsDocument saved) {
        Grace grace = saved.grace();
        if (grace != null
            && !isActive(view, stored.key().node(), grace)
            && !grace.isProvedOver(key -> ClusterLookup.stored(view, key))) {
          runs.add(new Run(stored, saved, grace));
        }
      }
    }
    return runs;
  }

  private static boolean isActive(ClusterView view, String job, Grace grace) {
    Stored stored = ClusterLookup.stored(view, DocumentKey.lease(grace.node()));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    boolean over =
        lease != null
            && (lease.state().isOver() || !lease.incarnation().equals(grace.incarnation()));
    return !over
        && Activities.of(view, job).stream().anyMatch(at -> at.node().equals(grace.node()));
  }

  /**
   * Returns a verb that waits until the runs of jobs that have stopped are over.
   *
   * @param jobs empty for all
   * @param otherwise what the message says of the cluster if the time runs out
   */
  public static Verb await(Set<String> jobs, Duration timeout, String otherwise, Verb afterwards) {
    return reading(
        jobs,
        view -> {
          List<Run> runs = in(view);
          Set<String> ids = new HashSet<>(runs.stream().map(Run::job).toList());
          return runs.isEmpty()
              ? Plan.saying().then(afterwards)
              : Plan.saying()
                  .then(reading(ids, later -> awaiting(runs, ids, timeout, otherwise, afterwards)));
        });
  }

  private static Plan awaiting(
      List<Run> runs, Set<String> ids, Duration timeout, String otherwise, Verb afterwards) {
    Duration longest =
        Collections.max(runs.stream().map(run -> run.grace().waitAfterLease()).toList());
    Function<ClusterView, List<Run>> left =
        view -> in(view).stream().filter(run -> run.isIn(runs)).toList();
    Function<ClusterView, String> late =
        view -> {
          Run first = left.apply(view).get(0);
          return "job %s may still run after %s; %s; each wait counts from its own beginning, and %s"
              .formatted(
                  first.job(), Durations.format(timeout), otherwise, first.grace().describe());
        };
    boolean suffices = timeout.compareTo(longest) >= 0;
    return Plan.saying(
            runs.stream()
                .map(
                    run ->
                        "waiting for job %s, because %s"
                            .formatted(run.job(), run.grace().describe()))
                .toArray(String[]::new))
        .awaiting(
            new Goal(
                suffices ? longest : timeout,
                view -> Map.of(),
                view -> left.apply(view).isEmpty(),
                suffices ? null : late,
                ids::contains),
            // Nobody has to wait for them again.
            reading(
                ids,
                view ->
                    Plan.writing(left.apply(view).stream().map(Run::end).toList(), List.of())
                        .then(afterwards)));
  }

  private static Verb reading(Set<String> jobs, Function<ClusterView, Plan> plan) {
    return new Verb() {
      @Override
      public Plan plan(ClusterView view, Requester caller) {
        return plan.apply(view);
      }

      @Override
      public boolean needsCheckpoints() {
        return jobs.isEmpty();
      }

      @Override
      public Set<String> needsCheckpointsOf() {
        return jobs;
      }
    };
  }
}
