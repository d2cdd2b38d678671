package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.PolicyDecision;
import io.pacekeeper.core.policy.PolicyEngine;
import io.pacekeeper.core.policy.graph.GraphAction;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.unpack.Unpacked;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.ActionEdge;
import io.pacekeeper.core.policy.working.OrderingFlags;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The decision of the policy engine, in the numbers of the {@link DecisionIndex}: the node of each
 * resource and instance, and the steps to get there. Actions that no node carries out are left out.
 */
public final class Decision {
  /** The node of a resource or an instance. */
  public record Assigned(String name, int node, boolean promoted) {}

  private final DecisionIndex decisionIndex;
  private final WorkingSet working;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<Integer> order = new ArrayList<>();
  private final List<List<Assigned>> assigned = new ArrayList<>();
  private final @Nullable WorkingResource[] tops;
  private final int[] nodes;
  private final Map<Integer, ListMultimap<String, Assigned>> byName = new HashMap<>();
  private final List<Step> steps = new ArrayList<>();

  /** In a fixed order: where pseudo actions form a circle, it matters which step is asked first. */
  private final Map<Action, Step> stepOf = new LinkedHashMap<>();

  private final Set<Action> graph = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<Action, Set<Step>> before = new IdentityHashMap<>();
  private final RoomWaits roomWaits;
  private final RunWaits runWaits;
  private boolean hasApart;
  private boolean ignoresApart;

  private final String scores;
  private final InstanceWaits instanceWaits;

  private Decision(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      PolicyDecision decided,
      IndependentResources independent) {
    this.decisionIndex = decisionIndex;
    this.working = decided.working();
    this.scores = decided.scores();
    this.tops = new WorkingResource[decisionIndex.resources.size()];
    this.nodes = new int[decisionIndex.nodes.size()];
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      if (!independent.contains(r)) {
        numbers.put(decisionIndex.engineId(r), r);
      }
      assigned.add(new ArrayList<>(1));
    }
    for (WorkingNode node : decided.working().nodes()) {
      nodes[decisionIndex.node(node.name())] = node.index();
    }
    for (WorkingResource resource : working.resources()) {
      independent.before(resource).forEach(r -> read(r, independent));
      read(resource);
    }
    independent.last().forEach(r -> read(r, independent));
    decided.graph().actions().forEach(this::read);
    for (Map.Entry<Action, Step> entry : stepOf.entrySet()) {
      entry.getValue().after().addAll(before(entry.getKey()));
    }
    instanceWaits = new InstanceWaits(decisionIndex, reported, steps, working);
    roomWaits = new RoomWaits(decisionIndex, steps);
    runWaits = new RunWaits(decisionIndex, reported, steps, instanceWaits, roomWaits);
    // These passes change the engine's edges, in this order.
    List.<Runnable>of(
            runWaits::bridgeStoppedJobs,
            instanceWaits::dropNeedless,
            roomWaits::add,
            this::openCircles,
            runWaits::arrange)
        .forEach(Runnable::run);
  }

  /** Returns whether an instance gets its room only after a slow stop. */
  boolean waitsLongForRoom(String name) {
    return roomWaits.isLong(name);
  }

  /** Returns the steps that depend on the stops of jobs. */
  public List<RunWaits.Move> movesOfJobs() {
    return runWaits.moves();
  }

  InstanceWaits instanceWaits() {
    return instanceWaits;
  }

  /** Returns the decision of the engine. */
  public static Decision of(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      boolean listScores) {
    IndependentResources independent =
        listScores
            ? IndependentResources.none(decisionIndex, nodes, reported)
            : IndependentResources.of(decisionIndex, nodes, reported);
    return of(
        decisionIndex,
        reported,
        unpack(decisionIndex, nodes, reported, independent, null, now),
        independent,
        listScores);
  }

  /**
   * Runs the policy engine, and returns a decision that knows the {@linkplain #score scores} of
   * every resource.
   *
   * @param preparation called with the engine's working set before any resource is placed
   */
  public static Decision withScores(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      Consumer<WorkingSet> preparation) {
    IndependentResources none = IndependentResources.none(decisionIndex, nodes, reported);
    Unpacked unpacked = unpack(decisionIndex, nodes, reported, none, null, now);
    preparation.accept(unpacked.working());
    return of(decisionIndex, reported, unpacked, none, false);
  }

  /**
   * Returns the decision of the engine, which records its reasons.
   *
   * @param reasons receives the reasons for the scores
   * @param origins receives the location constraint behind each of the engine's constraints, by its
   *     id
   * @param all whether the reasons of resources on the fast path are needed too
   */
  public static Decision explained(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Instant now,
      @Nullable Reasons reasons,
      @Nullable Map<String, LocationConstraint> origins,
      boolean all) {
    IndependentResources independent =
        all
            ? IndependentResources.none(decisionIndex, nodes, reported)
            : IndependentResources.of(decisionIndex, nodes, reported);
    Unpacked unpacked = unpack(decisionIndex, nodes, reported, independent, origins, now);
    unpacked.working().setReasons(reasons);
    return of(decisionIndex, reported, unpacked, independent, false);
  }

  private static Unpacked unpack(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      IndependentResources independent,
      @Nullable Map<String, LocationConstraint> origins,
      Instant now) {
    PolicyInput input = EngineInput.of(decisionIndex, reported, independent, origins);
    Unpacked unpacked =
        Unpacking.unpack(
            input, KnownNodes.of(decisionIndex, nodes, reported, independent), time(now));
    new EnginePins(decisionIndex, reported).applyTo(unpacked.working());
    new EngineShards(decisionIndex, reported).applyTo(unpacked.working(), now, origins);
    new KeptStickiness(decisionIndex).applyTo(unpacked.working());
    new UnreadyNodes(decisionIndex, reported).applyTo(unpacked.working());
    SlowStops.mark(unpacked.working(), decisionIndex);
    reported.pins().hindsight().applyTo(unpacked.working());
    return unpacked;
  }

  private static Decision of(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      Unpacked unpacked,
      IndependentResources independent,
      boolean listScores) {
    independent.takeTurnsIn(unpacked.working());
    unpacked.working().avoidMistakes();
    return new Decision(
        decisionIndex, reported, PolicyEngine.decideWhatIsKnown(unpacked, listScores), independent);
  }

  private static RuleTime time(Instant now) {
    return new RuleTime(now.getEpochSecond(), ZoneOffset.UTC);
  }

  private void read(int r, IndependentResources independent) {
    order.add(r);
    independent
        .shards(r)
        .forEach(shard -> assigned.get(r).add(new Assigned(shard.name(), shard.node(), false)));
    int node = independent.node(r);
    if (node != DecisionIndex.NOWHERE) {
      String id = decisionIndex.resources.get(r).id();
      assigned.get(r).add(new Assigned(id, node, false));
      if (independent.isInactive(r)) {
        steps.add(new Step(Operation.START, r, id, node, new HashSet<>(0), null, false));
      }
    }
  }

  private void read(WorkingResource resource) {
    if (resource instanceof WorkingPrimitive primitive) {
      Integer number = numbers.get(primitive.definition().id());
      if (number == null) {
        return;
      }
      if (tops[number] == null) {
        tops[number] = primitive;
        order.add(number);
      }
      WorkingNode node = primitive.assigned();
      if (node != null) {
        String name = decisionIndex.reportName(number, primitive.id());
        boolean promoted = primitive.nextRole() == Role.PROMOTED;
        assigned.get(number).add(new Assigned(name, decisionIndex.node(node.name()), promoted));
      }
    } else {
      resource.children().forEach(this::read);
    }
  }

  private void read(GraphAction entry) {
    Action action = entry.action();
    graph.add(action);
    WorkingNode node = action.node();
    if (!(action.resource() instanceof WorkingPrimitive primitive)
        || action.pseudo()
        || node == null) {
      return;
    }
    Operation operation = operation(action);
    Integer number = numbers.get(primitive.definition().id());
    if (operation != null && number != null) {
      Step step =
          new Step(
              operation,
              number,
              decisionIndex.reportName(number, primitive.id()),
              decisionIndex.node(node.name()),
              new HashSet<>(4),
              action.reason(),
              operation == Operation.STOP && node.equals(primitive.lockNode()));
      steps.add(step);
      stepOf.put(action, step);
    }
  }

  private static @Nullable Operation operation(Action action) {
    return switch (action.task()) {
      case Task.START -> Operation.START;
      case Task.STOP -> Operation.STOP;
      case Task.PROMOTE -> Operation.PROMOTE;
      case Task.DEMOTE -> Operation.DEMOTE;
      default -> null;
    };
  }

  /** Returns the steps before an action, also across pseudo actions. */
  private Set<Step> before(Action action) {
    Set<Step> known = before.get(action);
    if (known != null) {
      return known;
    }
    Set<Step> found = new HashSet<>(4);
    before.put(action, found);
    if (graph.contains(action)) {
      for (ActionEdge edge : action.before()) {
        hasApart |= edge.flags() == OrderingFlags.ANTI_COLOCATION;
        if (edge.kept()
            && edge.flags() != OrderingFlags.LOAD
            && !(ignoresApart && edge.flags() == OrderingFlags.ANTI_COLOCATION)) {
          Step step = stepOf.get(edge.action());
          if (step != null) {
            found.add(step);
          } else {
            found.addAll(before(edge.action()));
          }
        }
      }
    }
    return found;
  }

  /**
   * Breaks a cycle by dropping the waits that only an anti-colocation causes. The engine adds such
   * waits across nodes, too, so two resources that both move wait for each other.
   */
  private void openCircles() {
    if (!hasApart) {
      return;
    }
    Set<Step> reached = new HashSet<>(StepOrder.reachable(steps));
    ignoresApart = true;
    before.clear();
    stepOf.forEach((action, step) -> {
      if (!reached.contains(step)) {
        Set<Step> needed = before(action);
        step.after().removeIf(first -> !needed.contains(first) && !roomWaits.has(first, step));
      }
    });
  }

  /** Returns the engine's working set. */
  public WorkingSet working() {
    return working;
  }

  /** Returns the resources in the order in which they were assigned. */
  List<Integer> order() {
    return order;
  }

  /** Returns all steps, unordered. */
  public List<Step> steps() {
    return steps;
  }

  /** Returns the scores with the user's names; empty if they were not recorded. */
  public String scores() {
    return decisionIndex.inNamesOfUser(scores);
  }

  /** Returns the assigned nodes of a resource and its instances. */
  public List<Assigned> assigned(int resource) {
    return assigned.get(resource);
  }

  /** Returns the assigned nodes of the instances with one name. */
  public List<Assigned> assigned(int resource, String name) {
    return byName
        .computeIfAbsent(resource, r -> Multimaps.index(assigned(r), Assigned::name))
        .get(name);
  }

  /** Returns how many instances of a resource are to be promoted, or to stay so. */
  public int promoted(int resource) {
    return (int) assigned.get(resource).stream().filter(Assigned::promoted).count();
  }

  /** Returns the node of a resource or its first instance, or {@link DecisionIndex#NOWHERE}. */
  public int node(int resource) {
    List<Assigned> places = assigned.get(resource);
    return places.isEmpty() ? DecisionIndex.NOWHERE : places.get(0).node();
  }

  /**
   * Returns the score of a node for a resource or its first instance, if the engine has placed it.
   */
  public int score(int resource, int node) {
    WorkingResource top = tops[resource];
    return top == null ? -Score.INFINITY : top.allowed().score(nodes[node]);
  }

  /** Returns the score of a node for a shard. */
  public int score(String shard, int node) {
    WorkingResource part = working.resourceById(shard);
    return part == null ? -Score.INFINITY : part.allowed().score(nodes[node]);
  }
}
