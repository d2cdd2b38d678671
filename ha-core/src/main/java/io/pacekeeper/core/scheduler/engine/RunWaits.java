package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which actions wait for a job to stop. A job's stop can take long, because it lasts until
 * the current run has ended.
 *
 * <ul>
 *   <li>In a planned move, the job stops first. The move's other stops wait for it, so that the
 *       services keep running until the run has ended.
 *   <li>In a recovery from a failure, no action waits for the job. The resources that depend on the
 *       failed service are told to stop at once too. Otherwise they could keep using state from the
 *       failed service until the run ends, which may take hours.
 * </ul>
 *
 * <p>See {@code docs/design/scheduler.md#runs-of-jobs}.
 */
public final class RunWaits {
  /**
   * The steps that depend on the stops of some jobs.
   *
   * @param recovers whether a lost or failed resource would wait for the jobs
   */
  public record Move(List<Step> jobs, Set<Step> steps, boolean recovers) {}

  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final List<Step> steps;
  private final InstanceWaits instanceWaits;
  private final RoomWaits roomWaits;
  private final List<Move> moves = new ArrayList<>();
  private final ListMultimap<Step, Step> next = ArrayListMultimap.create();
  private final ListMultimap<String, Step> byName = ArrayListMultimap.create();
  private final ListMultimap<Integer, Step> byResource = ArrayListMultimap.create();

  RunWaits(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      List<Step> steps,
      InstanceWaits instanceWaits,
      RoomWaits roomWaits) {
    this.decisionIndex = decisionIndex;
    this.reported = reported;
    this.steps = steps;
    this.instanceWaits = instanceWaits;
    this.roomWaits = roomWaits;
  }

  List<Move> moves() {
    return moves;
  }

  /** A job stops first. Its dependents must still stop before the resources that the job needs. */
  void bridgeStoppedJobs() {
    ListMultimap<Integer, Step> stops = ArrayListMultimap.create();
    steps.stream()
        .filter(step -> step.operation() == Operation.STOP)
        .forEach(step -> stops.put(step.resource(), step));
    for (int r : stops.keySet()) {
      List<String> jobs =
          stoppedBefore(decisionIndex.graphId(r)).filter(id -> isStoppedJob(id, stops)).toList();
      ConstraintGraph.reach(
              jobs, id -> isStoppedJob(id, stops) ? stoppedBefore(id) : Stream.empty())
          .stream()
          .flatMap(id -> stops.get(decisionIndex.resource(id)).stream())
          .filter(first -> first.resource() != r)
          .forEach(first -> stops.get(r).forEach(stop -> stop.after().add(first)));
    }
  }

  private Stream<String> stoppedBefore(String id) {
    return decisionIndex
        .graph
        .waitsOf(new Act(id, Operation.STOP))
        .filter(wait -> wait.isMandatory() && wait.first().action() == Operation.STOP)
        .map(wait -> wait.first().resource());
  }

  private boolean isStoppedJob(String id, ListMultimap<Integer, Step> stops) {
    int r = decisionIndex.resource(id);
    return r >= 0
        && decisionIndex.resources.get(r).handling().job()
        && !stops.containsKey(r)
        && reported.of(r).active().isEmpty();
  }

  void arrange() {
    List<Step> jobs = steps.stream().filter(this::stopsJob).toList();
    if (jobs.isEmpty()) {
      return;
    }
    for (Step step : steps) {
      step.after().forEach(first -> next.put(first, step));
      byName.put(step.name(), step);
      byResource.put(step.resource(), step);
    }
    findMoves(jobs);
    Set<Step> ignored = new HashSet<>();
    for (Move move : moves) {
      if (move.recovers()) {
        ignored.addAll(move.jobs());
      } else {
        putFirst(move);
      }
    }
    Set<Step> all = Set.copyOf(jobs);
    Set<String> needed =
        decisionIndex
            .graph
            .endingAfter(jobs.stream().map(job -> definition(job).id()).toList())
            .stream()
            .map(Act::resource)
            .collect(Collectors.toSet());
    Set<Step> restarts = new HashSet<>();
    jobs.forEach(job ->
        byResource.get(job.resource()).stream()
            .filter(step -> !step.ends())
            .forEach(restarts::add));
    for (Step step : StepOrder.reachable(steps)) {
      skip(ignored, step);
      if (!step.ends() && !definition(step).handling().job() && isMissing(step)) {
        // A service that a stopping job needs must wait, or the next decision stops it again.
        if (!needed.contains(definition(step).id())) {
          skipRestarts(restarts, step);
        }
        skip(all, step);
      }
    }
  }

  private void findMoves(List<Step> jobs) {
    ListMultimap<Step, Step> links = ArrayListMultimap.create();
    ConstraintGraph.reach(
        jobs,
        step -> {
          List<Step> found = goingWith(step).toList();
          links.putAll(step, found);
          found.forEach(other -> links.put(other, step));
          return found.stream();
        });
    Set<Integer> forced = lackingWhatTheyNeed();
    Set<Step> seen = new HashSet<>();
    for (Step job : jobs) {
      if (!seen.contains(job)) {
        Set<Step> all = ConstraintGraph.reach(List.of(job), step -> links.get(step).stream());
        seen.addAll(all);
        List<Step> own = all.stream().filter(this::stopsJob).toList();
        boolean recovers =
            all.stream().anyMatch(step -> step.ends() && forced.contains(step.resource()))
                || holdsUpRecovery(own, all);
        moves.add(new Move(own, all, recovers));
      }
    }
  }

  /** Returns the steps that wait for this step, and the healthy stops that would come too early. */
  private Stream<Step> goingWith(Step step) {
    Stream<Step> early =
        step.ends()
            ? Stream.concat(step.after().stream().filter(this::isForGood), neighbours(step))
            : ofSameInstance(step);
    return Stream.concat(
        next.get(step).stream(), early.filter(one -> one.ends() && isHealthy(one)));
  }

  private boolean isForGood(Step ending) {
    return ofSameInstance(ending).allMatch(Step::ends);
  }

  private Stream<Step> ofSameInstance(Step step) {
    boolean alike = definition(step).isAnonymousClone();
    return byName.get(step.name()).stream().filter(one -> !alike || one.node() == step.node());
  }

  /** Omits the followers of a clone, which find another instance on their next node. */
  private Stream<Step> neighbours(Step ending) {
    String id = decisionIndex.graphId(ending.resource());
    return decisionIndex
        .graph
        .ties(id, Edge.Colocation.class)
        .filter(with ->
            with.needed()
                && (definition(ending).cloning() == null || with.then().resource().equals(id)))
        .flatMap(with -> byResource.get(decisionIndex.resource(with.other(id))).stream())
        .filter(one -> one.node() == ending.node());
  }

  /** Returns the services that are lost or have failed, and all that have to restart with them. */
  private Set<Integer> lackingWhatTheyNeed() {
    List<Act> lost = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size() && !decisionIndex.isOrphan(r); r++) {
      ResourceDefinition one = decisionIndex.resources.get(r);
      if (!one.handling().job() && decisionIndex.graph.isTied(one.id()) && !isAdded(r)) {
        List<Place> well = reported.of(r).active().stream().filter(Pins::runsWell).toList();
        if (well.isEmpty() || (one.isPromotable() && well.stream().noneMatch(Place::isPromoted))) {
          lost.add(Act.reaching(one.id(), !well.isEmpty()));
        }
      }
    }
    return decisionIndex.graph.stopsWith(lost, id -> false).stream()
        .filter(role -> !role.promotes())
        .map(role -> decisionIndex.resource(role.resource()))
        .collect(Collectors.toSet());
  }

  private boolean holdsUpRecovery(List<Step> jobs, Set<Step> move) {
    // The healthy stops of the move would wait for the jobs, too.
    List<Step> waiting =
        Stream.concat(
                jobs.stream()
                    .flatMap(job -> next.get(job).stream().filter(then -> !needs(then, job))),
                move.stream()
                    .filter(step -> step.ends() && !stopsJob(step) && isHealthy(step))
                    .flatMap(stop -> next.get(stop).stream())
                    .filter(step -> !stopsJob(step)))
            .toList();
    return ConstraintGraph.reach(waiting, step -> next.get(step).stream()).stream()
        .anyMatch(step -> !definition(step).handling().job() && isAiling(step));
  }

  private boolean isAiling(Step step) {
    if (step.ends()) {
      return !isHealthy(step);
    }
    return isMissing(step)
        && !isAdded(step.resource())
        && !FailedStarts.isLifted(decisionIndex.nodes.get(step.node()).resource(step.name()));
  }

  /** An instance of a clone that only changes its node is not missing. */
  private boolean isMissing(Step step) {
    return step.operation() == Operation.START
        && (definition(step).isAnonymousClone()
                ? byResource.get(step.resource())
                : byName.get(step.name()))
            .stream().noneMatch(one -> one.operation() == Operation.STOP && isHealthy(one));
  }

  private boolean isHealthy(Step ending) {
    Place place = reported.place(ending.resource(), ending.name(), ending.node());
    return place != null
        && (Pins.runsWell(place)
            || decisionIndex.nodes.get(ending.node()).resource(ending.name()).outdated());
  }

  /** Returns whether a step is impossible, and not only out of order, while a job is active. */
  private boolean needs(Step step, Step job) {
    return step.resource() == job.resource()
        || roomWaits.has(job, step)
        || instanceWaits.excludes(job, step);
  }

  /** A job offers nothing to others, so it may stop before its dependents. */
  private void putFirst(Move move) {
    Set<Step> held = new HashSet<>();
    move.steps().stream()
        .filter(step -> step.ends() && !stopsJob(step) && isHealthy(step))
        .forEach(held::add);
    if (held.isEmpty()) {
      return;
    }
    for (Step job : move.jobs()) {
      List<Step> otherJobs = before(job.after()).stream().filter(this::stopsJob).toList();
      job.after().removeAll(held);
      job.after().addAll(otherJobs);
    }
    held.removeAll(before(move.jobs()));
    held.stream()
        .filter(step -> Collections.disjoint(held, step.after()))
        .toList()
        .forEach(step -> step.after().addAll(move.jobs()));
  }

  private static Set<Step> before(Collection<Step> steps) {
    return ConstraintGraph.reach(steps, step -> step.after().stream());
  }

  /** Makes a step wait for the predecessors of these stops instead of the stops. */
  private void skip(Set<Step> jobs, Step step) {
    for (Step job : step.after().stream().filter(jobs::contains).toList()) {
      if (!needs(step, job)) {
        step.after().remove(job);
        step.after().addAll(job.after());
      }
    }
  }

  /** Starts a service that is down without waiting for jobs. It restarts with them later. */
  private void skipRestarts(Set<Step> restarts, Step start) {
    List<Step> direct = start.after().stream().filter(restarts::contains).toList();
    Set<Step> instead =
        ConstraintGraph.reach(
            direct, step -> restarts.contains(step) ? step.after().stream() : Stream.empty());
    start.after().removeAll(restarts);
    instead.stream()
        .filter(step -> !restarts.contains(step) && !stopsJob(step))
        .forEach(start.after()::add);
  }

  /**
   * Returns whether a resource has just been added to a running group, as by a new release. Such a
   * member is not running yet, but must not be taken for a failed one. A recovery from a failure
   * would stop the group's services without waiting for a job's run to end.
   */
  private boolean isAdded(int r) {
    List<Integer> group = decisionIndex.groupOf(r);
    return group != null
        && decisionIndex.resources.get(r).cloning() == null
        && reported.of(r).active().isEmpty()
        && reported.of(r).failures().isEmpty()
        && group.stream()
            .flatMap(member -> reported.of(member).active().stream())
            .anyMatch(Pins::runsWell);
  }

  private boolean stopsJob(Step step) {
    return step.operation() == Operation.STOP && definition(step).handling().job();
  }

  private ResourceDefinition definition(Step step) {
    return decisionIndex.resources.get(step.resource());
  }
}
