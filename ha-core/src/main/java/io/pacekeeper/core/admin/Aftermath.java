package io.pacekeeper.core.admin;

import com.google.common.collect.Sets;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.RunWatch;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.MemberDocument;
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
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private final List<Member> members;
  private ClusterView now;
  private final Set<String> subjects = new HashSet<>();

  /** The places that the verb's own messages name. */
  private final Map<String, Whereabouts> told = new HashMap<>();

  /** Kept from view to view, because a node that restarts replaces its report. */
  private final SortedMap<String, FailedStop> halts = new TreeMap<>();

  private record Member(String name, String incarnation) {}

  private record FailedStop(String resource, String reason) {}

  private record InterruptedRun(String job, RunWatch.Interruption run) {}

  /** Begins with the cluster as it was before the change. */
  public Aftermath(ClusterView before) {
    this.before = before;
    this.members = members(before);
    this.now = before;
  }

  /** Notes which resources a step waits for. */
  public void awaits(Goal.Subjects awaited) {
    subjects.addAll(awaited.resources());
  }

  /** Notes that a step has reached its goal in the last view. */
  public void reached(Goal.Subjects awaited) {
    instances(awaited.located()).forEach(id -> told.put(id, Whereabouts.of(active(now, id))));
  }

  /** Takes in a newer view. */
  public void see(ClusterView view) {
    now = view;
    for (Member node : members) {
      ReportDocument report = report(view, node.name());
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

  private static @Nullable ReportDocument report(ClusterView view, String node) {
    Stored stored = ClusterLookup.stored(view, DocumentKey.report(node));
    return stored == null ? null : stored.as(ReportDocument.class);
  }

  private static List<Member> members(ClusterView view) {
    List<Member> online = new ArrayList<>();
    for (NodeState node : view.cib().nodes().values()) {
      Stored stored = ClusterLookup.stored(view, DocumentKey.member(node.name()));
      MemberDocument member = stored == null ? null : stored.as(MemberDocument.class);
      if (member != null && node.membership() == NodeState.Membership.ONLINE) {
        online.add(new Member(node.name(), member.incarnation()));
      }
    }
    return online;
  }

  /** Returns whether all that the change has touched is where it is going to stay. */
  public boolean isSettled() {
    return Activities.areSettled(now, touched());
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
    return before.observed().activities().keySet().stream().filter(id -> !ended(id).isEmpty());
  }

  private List<Activity> ended(String id) {
    List<Activity> left = active(now, id);
    return active(before, id).stream()
        .filter(Activities::isStarted)
        .filter(at -> left.stream().noneMatch(other -> goesOn(at, other)))
        .toList();
  }

  private static List<Activity> active(ClusterView view, String id) {
    return view.observed().activities().getOrDefault(id, List.of());
  }

  /** A change of the role gives a new token to an instance that keeps running. */
  private static boolean goesOn(Activity old, Activity current) {
    return old.node().equals(current.node())
        && (current.phase() == Phase.STARTED || current.phase() == Phase.STOPPING)
        && current.confirmed()
        && (old.fencingToken() == current.fencingToken()
            || (old.since() != null && old.since().equals(current.since())));
  }

  private Set<String> touched() {
    Set<String> touched = instances(subjects);
    before
        .observed()
        .activities()
        .forEach((id, was) -> {
          List<Activity> current = active(now, id);
          if (!was.equals(current)
              && was.stream().anyMatch(Activities::isStarted)
              && (!ended(id).isEmpty() || !Whereabouts.of(was).equals(Whereabouts.of(current)))) {
            touched.add(id);
          }
        });
    touched.removeIf(id ->
        !now.cib().resources().containsKey(InstanceName.resource(id)) && active(now, id).isEmpty());
    return touched;
  }

  /** Returns the instances of resources or shards that have been active or have failed. */
  private Set<String> instances(Collection<String> names) {
    Set<String> ids = new HashSet<>();
    for (String name : names) {
      Set<String> found = new HashSet<>(now.observed().activitiesOf(name).keySet());
      found.addAll(before.observed().activitiesOf(name).keySet());
      Activities.failures(now, name).forEach(failure -> found.add(failure.resource()));
      ids.addAll(found.isEmpty() ? Set.of(name) : found);
    }
    return ids;
  }

  private SortedMap<String, Whereabouts> places(Ending ending) {
    Set<String> failed =
        Sets.difference(
                Set.copyOf(now.observed().failures()), Set.copyOf(before.observed().failures()))
            .stream()
            .map(FailedOperation::resource)
            .collect(Collectors.toSet());
    SortedMap<String, Whereabouts> places = new TreeMap<>(SHARDS_LAST);
    for (String id : touched()) {
      Whereabouts earlier = Whereabouts.of(active(before, id));
      Whereabouts current = Whereabouts.of(active(now, id));
      // After a failure it is news that something runs where it did.
      boolean known =
          ending == Ending.DONE
              ? current.equals(told.getOrDefault(id, earlier))
              : current.places().isEmpty() && current.equals(earlier);
      if (!known || (current.places().isEmpty() && failed.contains(id))) {
        places.put(id, current);
      }
    }
    subjects.stream()
        .flatMap(this::leftStopped)
        .forEach(id -> places.put(id, Whereabouts.of(List.<Activity>of())));
    return places;
  }

  /** Returns the shards that do not run, if the change has started the first of their service. */
  private Stream<String> leftStopped(String name) {
    ResourceDefinition definition = now.cib().resources().get(name);
    ClonePolicy cloning = definition == null ? null : definition.cloning();
    if (cloning == null
        || !cloning.globallyUnique()
        || !before.observed().activitiesOf(name).isEmpty()
        || now.observed().activitiesOf(name).isEmpty()) {
      return Stream.empty();
    }
    return IntStream.range(0, cloning.max())
        .mapToObj(number -> InstanceName.of(name, number))
        .filter(id -> active(now, id).isEmpty());
  }

  private List<InterruptedRun> interruptedRuns(RunWatch.Provider runs) {
    List<InterruptedRun> found = new ArrayList<>();
    for (String job : stoppedJobs().stream().sorted().toList()) {
      for (Activity at : ended(job)) {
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
    for (Member node : members) {
      FailedStop stop = halts.get(node.name());
      if (stop != null) {
        lines.add(
            "the JVM of %s was halted, because the stop of %s failed: %s"
                .formatted(node.name(), stop.resource(), stop.reason()));
      } else if (now.observed().fencing().stream()
          .anyMatch(fenced -> fenced.incarnation().equals(node.incarnation()))) {
        lines.add(node.name() + " was lost meanwhile: its JVM was halted, killed or cut off");
      }
    }
    return lines;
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
