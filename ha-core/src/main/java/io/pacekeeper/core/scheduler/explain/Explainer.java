package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.policy.explain.NodeCases;
import io.pacekeeper.core.policy.explain.PlaceWords;
import io.pacekeeper.core.policy.explain.PlaceWords.Instances;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.explain.Verdict;
import io.pacekeeper.core.policy.explain.Verdict.Here;
import io.pacekeeper.core.policy.explain.Verdict.PassedOver;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.Decision.Assigned;
import io.pacekeeper.core.scheduler.engine.EngineShards;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Lock;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains the scheduler's decision about one resource. An explanation may suggest the score that
 * would move the resource to another node. That score is not checked by running the scheduler, so
 * it can be a little too low.
 */
public final class Explainer {
  private static final Comparator<Verdict> HERE_FIRST =
      Comparator.comparing(node -> !node.isHere());

  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final Decision decision;
  private final ActionReasons reasons;
  private final int resource;
  private final NodeCases cases;
  private final CodeObstacles obstacles;
  private final @Nullable Hold hold;
  private final int target;
  private final String name;
  private final boolean shard;

  /** Whether this explains all instances of a clone. */
  private final boolean several;

  private Explainer(
      ActionReasons reasons, int resource, String asked, NodeCases cases, CodeObstacles obstacles) {
    this.decisionIndex = reasons.decisionIndex();
    this.reported = reasons.reported();
    this.decision = reasons.decision();
    this.reasons = reasons;
    this.resource = resource;
    this.cases = cases;
    this.obstacles = obstacles;
    this.shard = decisionIndex.isShard(resource, asked);
    this.name = shard ? asked : decisionIndex.resources.get(resource).id();
    this.several = !shard && decisionIndex.resources.get(resource).cloning() != null;
    Hold held = reported.of(resource).hold();
    this.hold =
        held != null
            ? held
            : shard
                ? heldAlone()
                : decision.assigned(resource).isEmpty() && active().isEmpty()
                    ? leftRunning()
                    : pinned();
    if (shard) {
      List<Assigned> places = decision.assigned(resource, name);
      this.target = places.isEmpty() ? DecisionIndex.NOWHERE : places.get(0).node();
    } else {
      this.target =
          hold == null
              ? decision.node(resource)
              : isJoining(hold.node()) ? DecisionIndex.NOWHERE : hold.node();
    }
  }

  /** Returns whether the resource counts as being on a node only until that has joined. */
  private boolean isJoining(int node) {
    return node != DecisionIndex.NOWHERE
        && reported.of(resource).isUnsure()
        && decisionIndex.resources.get(resource).agent() == null
        && decisionIndex.nodes.get(node).membership() == Membership.PENDING
        && decisionIndex
                .nodes
                .get(node)
                .resource(decisionIndex.resources.get(resource).id())
                .phase()
            == Phase.UNKNOWN;
  }

  static Findings explain(
      ActionReasons reasons,
      int resource,
      String asked,
      NodeCases cases,
      CodeObstacles obstacles,
      Instant now) {
    return new Explainer(reasons, resource, asked, cases, obstacles).explain(now);
  }

  private List<Place> active() {
    return shard ? reported.places(resource, name) : reported.of(resource).active();
  }

  /** Returns why nothing is done with one shard; null if the cluster manages it. */
  private @Nullable Hold heldAlone() {
    for (Place place : active()) {
      String node = decisionIndex.nodeName(place.node());
      if (place.phase() == Phase.BLOCKED) {
        return new Hold(
            place.node(),
            "is blocked by " + ReportedResources.describe(place.failure()) + " on " + node,
            ReportedResources.unblocking(
                node,
                decisionIndex.nodes.get(place.node()).resource(name),
                decisionIndex.cleanup(name)));
      }
      if (decisionIndex.nodes.get(place.node()).maintenance()) {
        return new Hold(
            place.node(),
            "is on " + node + ", which is in maintenance",
            decisionIndex.endOfNodeMaintenance(node));
      }
    }
    return active().isEmpty() ? null : pinned();
  }

  /** Returns which unclean hosts use up the instances of a clone; null if none does. */
  private @Nullable Hold leftRunning() {
    ClonePolicy cloning = decisionIndex.resources.get(resource).cloning();
    List<Integer> members =
        Objects.requireNonNullElse(decisionIndex.groupOf(resource), List.of(resource));
    if (cloning == null || cloning.globallyUnique()) {
      return null;
    }
    int room = reported.room(cloning.max(), members, decisionIndex);
    if (room == Math.min(cloning.max(), Math.max(1, decisionIndex.nodes.size()))
        || decision.assigned(resource).size() < room) {
      return null;
    }
    String nodes =
        members.stream()
            .flatMap(r -> reported.of(r).unclean().stream())
            .map(place -> decisionIndex.nodeName(place.node()))
            .distinct()
            .collect(Collectors.joining(", "));
    return new Hold(
        DecisionIndex.NOWHERE,
        "may still run on " + nodes + ", which counts towards its clone-max",
        "start the node on " + nodes + ", or stop it there and run pk fence confirm");
  }

  /** Returns why nothing is done with a resource that is pinned; null for any other. */
  private @Nullable Hold pinned() {
    ResourceStatus status = reported.of(resource);
    String id = decisionIndex.resources.get(resource).id();
    return status.active().stream()
                .anyMatch(place -> reported.pins().keepsNode(place, decisionIndex))
            && decision.steps().stream().noneMatch(step -> step.resource() == resource)
        ? pinned(id, status.currentNode())
        : null;
  }

  private Hold pinned(String id, int node) {
    Pins.Reason reason = reported.pins().reasons().get(id);
    if (reason == Pins.Reason.RUN) {
      return new Hold(
          node,
          "would cut the run of a job short if it moved now",
          "wait until the run has ended, or use pk resource move");
    } else if (reason == Pins.Reason.START) {
      return new Hold(
          node,
          "would interrupt a start or a promotion if it moved now",
          "wait until that has ended, or use pk resource move");
    } else if (reason == Pins.Reason.LOSS) {
      return new Hold(
          node,
          "would leave something down if it moved now",
          "see what it needs, and the capacity of the nodes");
    }
    return new Hold(
        node,
        "would move or restart again and again",
        "give " + id + " a higher stickiness, or change its constraints");
  }

  private Findings explain(Instant now) {
    List<Verdict> nodes = cases.all();
    Remedy remedy = null;
    if (hold != null) {
      nodes = nodes.stream().map(this::held).sorted(HERE_FIRST).toList();
      remedy = hold.remedy();
    } else if (target == DecisionIndex.NOWHERE) {
      remedy = remedy();
    }
    Summary summary = summary();
    Hold left = hold == null ? leftRunning() : null;
    if (left != null) {
      summary = summary.and("It " + left.reason());
    }
    Instant attempt = reasons.nextAttempt(resource);
    if (attempt != null && (!shard || target == DecisionIndex.NOWHERE)) {
      summary =
          summary.and(
              isDelayedByDeath()
                  ? "It waits after the loss of a JVM, and is tried again at %s".formatted(attempt)
                  : failsAfterItsStart()
                      ? "It keeps failing, and is tried again at %s, or after its stop if that ends later"
                          .formatted(attempt)
                      : "Its start has failed, and is tried again at %s".formatted(attempt));
      remedy =
          isDelayedByDeath()
              ? CrashedStart.advice(name)
              : new Remedy.Text("remove the cause of the failure, which pk history shows");
    }

    if (decisionIndex.resources.get(resource).isSharded() && target != DecisionIndex.NOWHERE) {
      String until = new EngineShards(decisionIndex, reported).pausedUntil(resource, now);
      summary =
          until == null
              ? withKeptGaps(summary)
              : summary.and("No shard moves for balance until " + until);
    }
    return new Findings(
        name, target == DecisionIndex.NOWHERE ? null : places(), summary, nodes, remedy);
  }

  private boolean failsAfterItsStart() {
    String id = decisionIndex.resources.get(resource).id();
    return decisionIndex.nodes.stream()
        .flatMap(node -> node.instances(id))
        .anyMatch(ResourceState::pausesAfterFailures);
  }

  private boolean isDelayedByDeath() {
    return reported.of(resource).failures().stream()
        .filter(one -> !shard || one.name().equals(name))
        .anyMatch(
            one -> decisionIndex.nodes.get(one.node()).resource(one.name()).pausesAfterDeath());
  }

  /** Explains why nodes have fewer shards than their share after failed starts. */
  private Summary withKeptGaps(Summary summary) {
    String nodes =
        reported.of(resource).failures().stream()
            .filter(one -> one.failcount() >= Score.INFINITY && !one.name().equals(name))
            .map(one -> decisionIndex.nodeName(one.node()))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return nodes.isEmpty()
        ? summary
        : summary.and(
            "Shards that have failed on %s still count there, until that is forgotten or cleaned up"
                .formatted(nodes));
  }

  /** Describes a node while the resource is left alone. */
  private Verdict held(Verdict node) {
    if (isJoining(decisionIndex.node(node.node()))) {
      return new Verdict(
          node.node(),
          List.of(new Verdict.Term(new Cause("pending"), node.score())),
          node.score(),
          new PassedOver("is still joining"),
          List.of(),
          null);
    }
    boolean here = heldOn().contains(node.node());
    return new Verdict(
        node.node(),
        node.terms(),
        node.score(),
        here ? new Here("left alone here") : PassedOver.NOT_CONSIDERED,
        List.of(),
        node.promotion());
  }

  /** Returns the nodes on which the resource is left alone; of a clone these may be several. */
  private SortedSet<String> heldOn() {
    SortedSet<String> nodes = new TreeSet<>();
    if (target != DecisionIndex.NOWHERE) {
      nodes.add(decisionIndex.nodeName(target));
    }
    if (several) {
      reported
          .of(resource)
          .active()
          .forEach(place -> nodes.add(decisionIndex.nodeName(place.node())));
    }
    return nodes;
  }

  private String places() {
    if (hold != null) {
      return String.join(", ", heldOn());
    }
    if (!several) {
      return decisionIndex.nodeName(target);
    }
    return decision.assigned(resource).stream()
        .map(place -> decisionIndex.nodeName(place.node()))
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private Summary says(String outlook) {
    return says(outlook, null);
  }

  private Summary says(String outlook, @Nullable Cause reason) {
    return new Summary(name + " " + outlook, reason);
  }

  private Summary summary() {
    if (hold != null) {
      String nowhere = hold.equals(leftRunning()) ? "starts nowhere" : "runs nowhere";
      String where =
          target == DecisionIndex.NOWHERE && !isJoining(hold.node()) ? nowhere : "is left alone";
      return says(where + ", because it " + hold.reason());
    }
    return several ? summaryOfClone() : summaryOfOne();
  }

  private Summary summaryOfClone() {
    List<Assigned> assigned = decision.assigned(resource);
    if (assigned.isEmpty()) {
      return summaryOfOne();
    }
    List<Place> running =
        reported.of(resource).active().stream().filter(place -> !place.isStarting()).toList();
    return says(
        PlaceWords.instances(
            new Instances(
                running.stream().map(place -> decisionIndex.nodeName(place.node())).toList(),
                running.stream()
                    .filter(place -> place.promotion().stage() == Stage.PROMOTED)
                    .map(place -> decisionIndex.nodeName(place.node()))
                    .toList()),
            new Instances(
                assigned.stream().map(place -> decisionIndex.nodeName(place.node())).toList(),
                assigned.stream()
                    .filter(Assigned::promoted)
                    .map(place -> decisionIndex.nodeName(place.node()))
                    .toList()),
            running.size() < assigned.size() ? waiting() : cases.waiting()));
  }

  /** The engine does not know what a member waits for if an order holds back its whole group. */
  private @Nullable Cause waiting() {
    Cause known = cases.waiting();
    return known != null
        ? known
        : decisionIndex
            .graph
            .waitsOf(Act.reaching(decisionIndex.graphId(resource), false))
            .filter(wait -> wait.needed() && wait.failsWithout(this::staysDown))
            .filter(wait -> staysDown(wait.first()))
            .map(wait -> new Cause("for " + wait.first().resource() + ", which cannot start"))
            .findFirst()
            .orElse(null);
  }

  private boolean staysDown(Act act) {
    int r = decisionIndex.resource(act.resource());
    return reported.of(r).active().isEmpty()
        && decision.steps().stream().noneMatch(step -> step.resource() == r);
  }

  private Summary summaryOfOne() {
    List<Step> stops = steps(Operation.STOP);
    List<Step> starts = steps(Operation.START);
    if (stops.isEmpty() && starts.isEmpty()) {
      return summaryWithoutSteps();
    }
    if (starts.isEmpty()) {
      Cause why = reasons.cause(stops.get(0));
      if (target == DecisionIndex.NOWHERE) {
        return says("is to stop and run nowhere" + afterSlowStop(), why);
      }
      String node = decisionIndex.nodeName(target);
      String places = nodes(stops);
      boolean stays =
          stops.stream().allMatch(stop -> stop.node() != target)
              && active().stream().anyMatch(place -> place.node() == target);
      return says(
          stays
              ? "is on %s and stays there, and is to stop on %s".formatted(node, places)
              : "is to stop on %s, %s"
                  .formatted(places, PlaceWords.waiting(List.of(), node, cases.waiting())),
          why);
    }
    Cause reason = reasons.cause(starts.get(0));
    if (stops.isEmpty()) {
      return says("is to start on " + decisionIndex.nodeName(target) + afterWhat(), reason);
    }
    return says(
        stops.size() == 1 && stops.get(0).node() == target
            ? "is to restart on " + decisionIndex.nodeName(target) + afterSlowStop()
            : "is to move from %s to %s%s"
                .formatted(nodes(stops), decisionIndex.nodeName(target), afterSlowStop()),
        reason);
  }

  /** Describes a resource with which nothing is to be done now. */
  private Summary summaryWithoutSteps() {
    List<Place> active = active();
    String node = target == DecisionIndex.NOWHERE ? null : decisionIndex.nodeName(target);
    if (active.isEmpty()) {
      Cause cause = waiting();
      return node == null
          ? says("runs nowhere", reasons.forNowhere(resource, name))
          : says(
              PlaceWords.waiting(
                  List.of(), node, cause == null ? new Cause("for what it starts after") : cause));
    }
    Set<String> places = new TreeSet<>();
    active.forEach(place -> places.add(decisionIndex.nodeName(place.node())));
    Cause blocked = cases.stopWaits();
    if (blocked != null || node == null || !places.equals(Set.of(node))) {
      return says(PlaceWords.waiting(places, node, blocked));
    }
    ResourceState state = decisionIndex.nodes.get(target).resource(name);
    if (state.waitsForEarlierRun() && decisionIndex.resources.get(resource).handling().job()) {
      return says(
          "waits to start on " + node + ", because an earlier run may go on: see pk status");
    }
    return says(
        active.get(0).phase() == Phase.STARTING
            ? "is starting on " + node
            : "is on " + node + " and stays there");
  }

  private String nodes(List<Step> steps) {
    return steps.stream()
        .map(step -> decisionIndex.nodeName(step.node()))
        .collect(Collectors.joining(" and "));
  }

  /** Explains a start that waits for what has to start first, or for a slow stop. */
  private String afterWhat() {
    if (decisionIndex.lackOfMembers != null) {
      return " once min-members nodes are online";
    }
    String slowStop = afterSlowStop();
    if (!slowStop.isEmpty()) {
      return slowStop;
    }
    for (String id : startsAfter()) {
      List<Place> places = reported.of(decisionIndex.resource(id)).active();
      if (places.stream().anyMatch(Place::isStarting)) {
        return " once " + id + " has started";
      }
      if (places.stream().anyMatch(Place::isFailed)) {
        return " once " + id + " has recovered";
      }
    }
    return "";
  }

  private String afterSlowStop() {
    return ConstraintGraph.reach(
            steps(steps(Operation.START).isEmpty() ? Operation.STOP : Operation.START),
            step -> step.after().stream())
        .stream()
        .filter(first -> first.operation() == Operation.STOP && first.resource() != resource)
        .filter(first -> SlowStops.has(decisionIndex.resources.get(first.resource())))
        .map(first -> " once " + first.name() + " has stopped")
        .min(Comparator.naturalOrder())
        .orElse("");
  }

  /** Returns what it starts after, without the alternatives to something that is there. */
  private List<String> startsAfter() {
    return decisionIndex
        .graph
        .waitsOf(Act.reaching(decisionIndex.graphId(resource), false))
        // A shard waits only for the members with its own number.
        .filter(wait -> wait.activates() && !(shard && wait.origin() == Origin.GROUP))
        .filter(wait ->
            wait.alternatives().isEmpty() || wait.failsWithout(one -> !runs(one.resource())))
        .map(wait -> wait.first().resource())
        .toList();
  }

  private boolean runs(String id) {
    return reported.of(decisionIndex.resource(id)).active().stream()
        .anyMatch(place -> place.phase() == Phase.STARTED);
  }

  private List<Step> steps(Operation operation) {
    return decision.steps().stream()
        .filter(step -> step.resource() == resource && step.operation() == operation)
        .filter(step -> !shard || step.name().equals(name))
        .sorted(Comparator.comparingInt(Step::node))
        .toList();
  }

  /** Returns what has to change before the resource can run anywhere. */
  private Remedy remedy() {
    Lock lock = reported.of(resource).lock();
    if (lock != null) {
      return new Remedy.Text(
          "let it run on %s, or set shutdown-lock to false"
              .formatted(decisionIndex.nodeName(lock.node())));
    }
    if (!isWithoutCode()) {
      return cases.remedy();
    }
    String id = decisionIndex.resources.get(resource).id();
    Remedy forget = new Remedy.Text("if it is not needed any more, pk resource forget " + id);
    return Remedy.joined("; or, ", List.of(cases.remedy(), forget));
  }

  /** Returns whether it is declared, but no member has code for it. */
  private boolean isWithoutCode() {
    String id = decisionIndex.resources.get(resource).id();
    List<NodeState> members =
        decisionIndex.nodes.stream()
            .filter(node -> node.membership() == Membership.ONLINE)
            .toList();
    return !decisionIndex.isOrphan(resource)
        && !members.isEmpty()
        && members.stream()
            .noneMatch(
                node -> node.agents().contains(id) || obstacles.cause(id, node.name()) != null);
  }
}
