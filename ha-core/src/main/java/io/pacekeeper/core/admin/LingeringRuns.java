package io.pacekeeper.core.admin;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.JobRecord;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the runs of jobs that may still be going on although no node reports the job as active.
 * That is possible because a run may outlive its node's lease by a grace period, which is recorded
 * in the job's checkpoints.
 *
 * <p>Commands that wait for jobs to stop, such as pause, ban, standby and fencing, must wait for
 * these runs too. A command waits for the whole grace period on its own clock, and then removes the
 * record. It cannot compare timestamps instead, because the clocks of two hosts may differ.
 */
public final class LingeringRuns {
  private LingeringRuns() {}

  /** A run that may go on, with the checkpoints that say so. */
  record Run(Stored stored, CheckpointsDocument checkpoints, Grace grace) {
    String job() {
      return stored.key().node();
    }

    boolean isIn(List<Run> others) {
      return others.stream()
          .anyMatch(other ->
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

  /** Returns the jobs that have no node, if a node has lately lost its lease. */
  public static Set<String> suspects(ClusterView view) {
    if (JobRecord.leasesInGrace(view.status()).isEmpty()) {
      return Set.of();
    }
    return view.cib().resources().values().stream()
        .filter(one -> one.handling().job() && Activities.isStopped(view, one.id()))
        .map(ResourceDefinition::id)
        .collect(Collectors.toSet());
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
   * Returns a verb that waits until the runs on some nodes are over.
   *
   * @param otherwise what the message says of the cluster if the time runs out
   */
  public static Verb awaitOn(Predicate<String> nodes, Duration timeout, String otherwise) {
    return await(Set.of(), nodes, timeout, otherwise, Verb.saying());
  }

  /** Returns a verb that waits for the runs of those jobs that are to be stopped. */
  public static Verb awaitStopped(Duration timeout) {
    return (view, caller) ->
        Plan.saying()
            .then(
                awaitOf(
                    view,
                    job ->
                        job.targetRole() == TargetRole.STOPPED
                            || view.cib().options().stopAllResources(),
                    node -> true,
                    timeout,
                    Verb.saying()));
  }

  /** Returns a verb that waits for the runs of some declared jobs on some nodes. */
  static Verb awaitOf(
      ClusterView view,
      Predicate<ResourceDefinition> jobs,
      Predicate<String> nodes,
      Duration timeout,
      Verb afterwards) {
    Set<String> ids =
        view.cib().resources().values().stream()
            .filter(one -> one.handling().job() && jobs.test(one))
            .map(ResourceDefinition::id)
            .collect(Collectors.toSet());
    return ids.isEmpty()
        ? afterwards
        : await(ids, nodes, timeout, "the request stays in force", afterwards);
  }

  private static Verb await(
      Set<String> jobs,
      Predicate<String> nodes,
      Duration timeout,
      String otherwise,
      Verb afterwards) {
    return reading(
        jobs,
        view -> {
          List<Run> runs = in(view).stream().filter(run -> nodes.test(run.grace().node())).toList();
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
                  first.job(),
                  Durations.format(timeout),
                  otherwise,
                  first.grace().problem().text());
        };
    boolean suffices = timeout.compareTo(longest) >= 0;
    return Plan.saying(
            runs.stream()
                .map(run ->
                    "waiting for job %s, because %s"
                        .formatted(run.job(), run.grace().problem().text()))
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

  /** Returns a verb whose views have the checkpoints of these jobs, or of all if none is named. */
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
