package io.pacekeeper.core.admin;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.internal.RunWatch;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where things run after a change, and what the change has cost. It compares the cluster before the
 * change with the views that the caller reads while it waits. Not thread-safe.
 *
 * <p>For example, a drain of node1 ends with "now on node2: billing, mail" and "the run of billing
 * for 12:00 was interrupted". The views do not show causes, so the words cover all that has
 * happened meanwhile.
 */
public final class Aftermath {
  private static final int MAX_NAMED = 10;

  /** Plain services come first, because lists are cut short and shards could fill them. */
  private static final Comparator<String> SHARDS_LAST =
      Comparator.<String, Boolean>comparing(InstanceName::isNumbered)
          .thenComparing(Comparator.naturalOrder());

  private final ClusterView before;
  private ClusterView now;
  private final Set<String> subjects = new HashSet<>();

  /** The places that the verb's own messages name. */
  private final Map<String, Whereabouts> told = new HashMap<>();

  /** Kept from view to view, because a node that restarts replaces its report. */
  private final SortedMap<String, FailedStop> halts = new TreeMap<>();

  private record FailedStop(String resource, String reason) {}

  private record InterruptedRun(String job, RunWatch.Interruption run) {}

  /** Begins with the cluster as it was before the change. */
  public Aftermath(ClusterView before) {
    this.before = before;
    this.now = before;
  }

  /** Notes which resources a step waits for. */
  public void awaits(Goal.Subjects awaited) {
    subjects.addAll(awaited.resources());
  }

  /** Notes that a step has reached its goal in the last view. */
  public void reached(Goal.Subjects awaited) {
    now.status().resources().stream()
        .filter(one -> InstanceName.isOfAny(one.id(), awaited.located()))
        .forEach(one -> told.put(one.id(), Whereabouts.of(one)));
  }

  /** Takes in a newer view. */
  public void see(ClusterView view) {
    now = view;
    for (NodeStatus node : members()) {
      Stored stored = ClusterLookup.stored(view, DocumentKey.report(node.name()));
      ReportDocument report = stored == null ? null : stored.as(ReportDocument.class);
      if (report != null && report.incarnation().equals(node.incarnation())) {
        report
            .resources()
            .forEach((id, state) -> {
              Failure failure = state.failure();
              if (state.haltsItsNode() && failure != null) {
                halts.putIfAbsent(node.name(), new FailedStop(id, failure.reason()));
              }
            });
      }
    }
  }

  /** Returns the newest view that it has seen. */
  public ClusterView lastView() {
    return now;
  }

  private List<NodeStatus> members() {
    return before.status().nodes().stream()
        .filter(node -> node.membership() == Membership.ONLINE)
        .toList();
  }

  /** Returns whether all that the change has touched is where it is going to stay. */
  public boolean isSettled() {
    return Activities.areSettled(now, touched().map(ResourceStatus::id).toList());
  }

  /** Returns the jobs that have stopped. Their checkpoints tell whether a run was interrupted. */
  public Set<String> stoppedJobs() {
    return interrupted().filter(id -> JobRuns.isJob(before, id)).collect(Collectors.toSet());
  }

  /**
   * Returns the last words of a change, a line for each kind. They leave out what is as the verb
   * has said, or as it was.
   *
   * @param runs reads the checkpoints of {@link #stoppedJobs} in the last view; null without {@code
   *     ha-jobs}
   */
  public List<String> lines(Ending ending, RunWatch.@Nullable Provider runs, ZoneId zone) {
    List<String> stopped = ending == Ending.FAILED ? interrupted().toList() : List.of();
    return Stream.of(
            placesText(places(ending)),
            stopped.isEmpty() ? "" : "interrupted meanwhile: " + names(stopped),
            join(losses(), "; "),
            join(
                (runs == null ? List.<InterruptedRun>of() : interruptedRuns(runs))
                    .stream().map(one -> text(one, zone)).toList(),
                "; "))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Returns the resources that have run before, and have stopped since on some node. */
  private Stream<String> interrupted() {
    Map<String, ResourceStatus> current = byId(now);
    return before.status().resources().stream()
        .filter(old -> !ended(old, current.get(old.id())).isEmpty())
        .map(ResourceStatus::id);
  }

  private static List<Activity> ended(ResourceStatus old, @Nullable ResourceStatus current) {
    List<Activity> left = current == null ? List.of() : current.active();
    return old.active().stream()
        .filter(Activities::isStarted)
        .filter(at -> left.stream().noneMatch(other -> goesOn(at, other)))
        .toList();
  }

  /** A change of the role gives a new token to an instance that keeps running. */
  private static boolean goesOn(Activity old, Activity current) {
    return old.node().equals(current.node())
        && (current.phase() == Phase.STARTED || current.phase() == Phase.STOPPING)
        && current.confirmed()
        && (old.fencingToken() == current.fencingToken()
            || (old.since() != null && old.since().equals(current.since())));
  }

  private Stream<ResourceStatus> touched() {
    Map<String, ResourceStatus> old = byId(before);
    return now.status().resources().stream()
        .filter(one -> {
          ResourceStatus was = old.get(one.id());
          return InstanceName.isOfAny(one.id(), subjects)
              || (was != null
                  && was.active().stream().anyMatch(Activities::isStarted)
                  && (!ended(was, one).isEmpty()
                      || !Whereabouts.of(was).equals(Whereabouts.of(one))));
        });
  }

  private SortedMap<String, Whereabouts> places(Ending ending) {
    Map<String, ResourceStatus> old = byId(before);
    Set<String> failed =
        Sets.difference(Set.copyOf(now.status().failures()), Set.copyOf(before.status().failures()))
            .stream()
            .map(FailedOperation::resource)
            .collect(Collectors.toSet());
    SortedMap<String, Whereabouts> places = new TreeMap<>(SHARDS_LAST);
    touched()
        .forEach(one -> {
          ResourceStatus was = old.get(one.id());
          Whereabouts earlier = was == null ? null : Whereabouts.of(was);
          Whereabouts current = Whereabouts.of(one);
          // After a failure it is news that something runs where it did.
          boolean known =
              ending == Ending.DONE
                  ? current.equals(told.getOrDefault(one.id(), earlier))
                  : current.places().isEmpty() && current.equals(earlier);
          if (!known || (current.places().isEmpty() && failed.contains(one.id()))) {
            places.put(one.id(), current);
          }
        });
    return places;
  }

  private List<InterruptedRun> interruptedRuns(RunWatch.Provider runs) {
    Map<String, ResourceStatus> old = byId(before);
    Map<String, ResourceStatus> current = byId(now);
    List<InterruptedRun> found = new ArrayList<>();
    for (String job : stoppedJobs().stream().sorted().toList()) {
      for (Activity at : ended(Objects.requireNonNull(old.get(job)), current.get(job))) {
        JobRuns.saved(now, job)
            .map(saved -> runs.interruption(saved, at.node(), at.since()))
            .ifPresent(run -> found.add(new InterruptedRun(job, run)));
      }
    }
    return found;
  }

  /** A JVM may be halted before its report is stored, and then shows only as lost. */
  private List<String> losses() {
    List<String> lines = new ArrayList<>();
    for (NodeStatus node : members()) {
      FailedStop stop = halts.get(node.name());
      if (stop != null) {
        lines.add(
            "the JVM of %s was halted, because the stop of %s failed: %s"
                .formatted(node.name(), stop.resource(), stop.reason()));
      } else if (now.status().fencing().stream()
          .anyMatch(fenced -> fenced.incarnation().equals(node.incarnation()))) {
        lines.add(node.name() + " was lost meanwhile: its JVM was halted, killed or cut off");
      }
    }
    return lines;
  }

  private static Map<String, ResourceStatus> byId(ClusterView view) {
    return Maps.uniqueIndex(view.status().resources(), ResourceStatus::id);
  }

  private static String placesText(SortedMap<String, Whereabouts> places) {
    Map<Whereabouts, List<String>> grouped = new LinkedHashMap<>();
    places.forEach((id, at) -> grouped.computeIfAbsent(at, _ -> new ArrayList<>()).add(id));
    return join(
        grouped.entrySet().stream()
            .map(one -> "now " + one.getKey().text() + ": " + names(one.getValue()))
            .toList(),
        "; ");
  }

  private static String text(InterruptedRun one, ZoneId zone) {
    return "the run of %s for %s was interrupted%s"
        .formatted(
            one.job(),
            Requester.time(one.run().dueTime(), zone),
            one.run().open() ? ", and its due time stays open" : "");
  }

  private static String names(Collection<String> ids) {
    return join(ids.stream().sorted(SHARDS_LAST).toList(), ", ");
  }

  private static String join(List<String> parts, String separator) {
    int more = parts.size() - MAX_NAMED;
    return more <= 0
        ? String.join(separator, parts)
        : String.join(separator, parts.subList(0, MAX_NAMED)) + separator + "and " + more + " more";
  }
}
