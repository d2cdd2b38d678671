package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge.Colocation;
import io.pacekeeper.core.document.PlacementStrategy;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.correction.GivenUpResources;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.correction.SupposedSteps;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.StepOrder;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resources that only their stickiness keeps from moving to a better node: one with a
 * higher score, or with the same score and less load.
 *
 * <p>Placing all resources from scratch would also swap resources between equally good nodes. So
 * each move is simulated alone, and kept only if it improves the placement and the cluster does not
 * undo it. {@link ClusterParts} limits each simulation to the resources that the move can affect.
 */
public final class Rebalancing {
  /** More decisions than a cluster needs to come to rest. */
  private static final int MAX_DECISIONS = 6;

  /**
   * One move.
   *
   * @param along the other resources that change their node with it
   * @param jobs the jobs that stop for it
   */
  public record Move(
      String resource,
      String from,
      String to,
      String reason,
      List<String> along,
      List<String> jobs) {}

  private final Predicate<String> inRun;
  private final Set<String> moved = new HashSet<>();
  private final MoveTrials trials;

  /** The state of the whole cluster before the first move of the rebalance. */
  private final Cib cib;

  /** The scores of the resources that are tied to no other, which no move changes. */
  private final ToIntBiFunction<String, String> fromNothing;

  private final Map<String, String> homes;
  private Map<String, Long> loads;

  private Rebalancing(
      Cib cib,
      Predicate<String> inRun,
      MoveTrials trials,
      ToIntBiFunction<String, String> fromNothing) {
    this.inRun = inRun;
    this.trials = trials;
    this.cib = cib;
    this.homes = homes(cib);
    this.loads = loads(cib);
    this.fromNothing = fromNothing;
  }

  /**
   * Returns up to {@code most} consecutive moves for a cluster at rest.
   *
   * @param inRun whether a job is in a run, and so must not stop
   */
  public static List<Move> plan(Cib cib, Instant now, int most, Predicate<String> inRun) {
    return plan(cib, now, most, inRun, spread -> new ClusterParts(spread, now));
  }

  static List<Move> plan(
      Cib cib, Instant now, int most, Predicate<String> inRun, Function<Cib, MoveTrials> trials) {
    List<Move> moves = new ArrayList<>();
    Cib start = GivenUpResources.banned(cib, now);
    Cib spread = spreadShards(start, now, moves, most);
    if (moves.size() >= most) {
      return moves;
    }
    Cib loose = withoutStickiness(start, start.resources().keySet());
    Rebalancing search =
        new Rebalancing(
            spread, inRun, trials.apply(spread), MoveTrials.scores(loose, now, working -> {}));
    // Preferences come first, because they change the load.
    for (boolean byLoad : List.of(false, true)) {
      for (ResourceDefinition definition : cib.resources().values()) {
        Move move = moves.size() < most ? search.improve(definition, byLoad) : null;
        if (move != null) {
          moves.add(move);
        }
      }
    }
    return moves;
  }

  /**
   * Adds to {@code moves} the moves of shards that the cluster is delaying because a deployment may
   * be under way. Returns the state of the cluster after these moves.
   */
  private static Cib spreadShards(Cib start, Instant now, List<Move> moves, int most) {
    Cib cib = start;
    boolean more = !cib.shards().balancedFrom().isEmpty();
    while (more && moves.size() < most) {
      SchedulingResult decided =
          new Search(now, false).decide(cib.withShards(cib.shards().withoutDelay()));
      DecisionIndex decisionIndex = decided.decisionIndex();
      Map<String, String> homes = homes(cib);
      int before = moves.size();
      for (Step step : StepOrder.of(decided)) {
        ResourceDefinition definition = decisionIndex.resources.get(step.resource());
        String from = homes.get(step.name());
        String to = decisionIndex.nodeName(step.node());
        if (definition.isSharded()
            && from != null
            && !from.equals(to)
            && !followsItsGroup(definition, cib)
            && moves.size() < most) {
          List<String> along =
              laterMembers(step, decisionIndex).filter(homes::containsKey).toList();
          moves.add(new Move(step.name(), from, to, to + " has fewer shards", along, List.of()));
        }
      }
      more = moves.size() > before;
      cib = SupposedSteps.after(cib, decided.steps(), decisionIndex);
    }
    return cib;
  }

  private static Stream<String> laterMembers(Step step, DecisionIndex decisionIndex) {
    List<Integer> group = decisionIndex.groupOf(step.resource());
    return group == null
        ? Stream.empty()
        : group.stream().skip(1).map(member -> decisionIndex.engineName(member, step.name()));
  }

  private @Nullable Move improve(ResourceDefinition definition, boolean byLoad) {
    String id = definition.id();
    String from = homes.get(id);
    if (from == null || definition.cloning() != null || !cib.manages(definition) || !mayMove(id)) {
      return null;
    }
    if (followsItsGroup(definition, cib)) {
      return null;
    }
    ToIntBiFunction<String, String> scores =
        definition.group() == null && cib.graph().ties(id, Colocation.class).findAny().isEmpty()
            ? fromNothing
            : trials.scores(withoutStickiness(trials.toScore(id), withFollowers(id)));
    ToIntFunction<String> score = node -> scores.applyAsInt(id, node);
    List<String> nodes = new ArrayList<>(cib.nodes().keySet());
    nodes.sort(
        Comparator.comparingInt(score)
            .reversed()
            .thenComparing(node -> loads.getOrDefault(node, 0L)));
    for (String to : nodes) {
      int gain = score.applyAsInt(to) - score.applyAsInt(from);
      long relief = loads.getOrDefault(from, 0L) - loads.getOrDefault(to, 0L);
      boolean promising = gain > 0 || (byLoad && gain == 0 && relief > weight(definition));
      Move move =
          promising && !to.equals(from) && score.applyAsInt(to) >= 0
              ? attempt(id, from, to, gain > 0)
              : null;
      if (move != null) {
        return move;
      }
    }
    return null;
  }

  /** The scores of a later member only repeat where the first one was placed. */
  private static boolean followsItsGroup(ResourceDefinition member, Cib cib) {
    return !cib.graph().groups().around(member.id()).get(0).equals(member.id());
  }

  private boolean mayMove(String id) {
    ResourceDefinition definition = cib.resources().get(InstanceName.resource(id));
    return definition != null && definition.stickiness() < Score.INFINITY && !moved.contains(id);
  }

  /** Simulates a move as pk makes it, and keeps it if it helps. */
  private @Nullable Move attempt(String id, String from, String to, boolean preferred) {
    ResourceLocation pin =
        new ResourceLocation("rebalance", id, LocationConstraint.onNode(to, Score.INFINITY), null);
    Set<String> jobs = new TreeSet<>();
    Cib before = trials.toMove(id);
    Cib after = before.withNodes(atRest(before.with(List.of(pin)), jobs).nodes());
    Map<String, String> former = homes(before);
    Map<String, String> next = homes(after);
    List<String> along =
        former.keySet().stream()
            .filter(one -> !one.equals(id) && !Objects.equals(former.get(one), next.get(one)))
            .toList();
    Map<String, Long> nextLoads = new HashMap<>(loads);
    loads(before).forEach((node, part) -> nextLoads.merge(node, -part, Long::sum));
    loads(after).forEach((node, part) -> nextLoads.merge(node, part, Long::sum));
    if (!to.equals(next.get(id))
        || jobs.stream().anyMatch(inRun)
        || !next.keySet().containsAll(former.keySet())
        || !along.stream().allMatch(this::mayMove)
        || (!preferred && imbalance(nextLoads) >= imbalance(loads))
        || !trials.decide(after).steps().isEmpty()) {
      return null;
    }
    trials.keep(after);
    homes.putAll(next);
    loads = nextLoads;
    moved.add(id);
    moved.addAll(along);
    String load =
        switch (strategy()) {
          case BALANCED -> "has more capacity left";
          case MINIMAL -> "has room for it";
          default -> "has fewer resources";
        };
    return new Move(
        id,
        from,
        to,
        to + " " + (preferred ? "has a higher score" : load),
        along,
        List.copyOf(jobs));
  }

  /** Carries decisions out, and collects the jobs that they stop. */
  private Cib atRest(Cib start, Set<String> jobs) {
    Cib current = start;
    for (int i = 0; i < MAX_DECISIONS; i++) {
      SchedulingResult decided = trials.decide(current);
      if (decided.steps().isEmpty()) {
        break;
      }
      decided.steps().stream()
          .filter(step -> step.operation() == Operation.STOP)
          .filter(step -> decided.decisionIndex().resources.get(step.resource()).handling().job())
          .forEach(step -> jobs.add(step.name()));
      current = SupposedSteps.after(current, decided.steps(), decided.decisionIndex());
    }
    return current;
  }

  /** Returns a resource, its group, and the resources colocated with them. */
  private Set<String> withFollowers(String id) {
    ConstraintGraph graph = cib.graph();
    return ConstraintGraph.reach(
        List.of(id),
        one ->
            Stream.concat(
                graph.groups().around(one).stream(),
                graph
                    .followers(one, Colocation.class)
                    .filter(Colocation::attracts)
                    .map(edge -> edge.other(one))));
  }

  private static Cib withoutStickiness(Cib part, Set<String> ids) {
    SortedMap<String, ResourceDefinition> loose = new TreeMap<>(part.resources());
    loose.replaceAll(
        (id, one) -> ids.contains(id) ? Overrides.apply(one, "resource-stickiness", "0") : one);
    return part.withResources(loose);
  }

  /**
   * Returns the node of everything active. Anonymous instances are named by their node, so that
   * none may stop.
   */
  private static Map<String, String> homes(Cib cib) {
    Map<String, String> homes = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            ResourceDefinition definition = cib.resources().get(name);
            if (state.phase().isPossiblyActive()) {
              homes.put(
                  definition != null && definition.isAnonymousClone()
                      ? name + " " + node.name() + " " + state.promotion().stage()
                      : name,
                  node.name());
            }
          });
    }
    return homes;
  }

  private PlacementStrategy strategy() {
    return cib.options().placement().strategy();
  }

  /**
   * Returns what a resource adds to the load. It is negative where the fullest node is the best.
   */
  private long weight(ResourceDefinition definition) {
    return switch (strategy()) {
      case BALANCED -> sum(definition.needs().utilization());
      case MINIMAL -> -1;
      default -> 1;
    };
  }

  private Map<String, Long> loads(Cib of) {
    Map<String, Long> sums = new HashMap<>();
    for (NodeState node : of.nodes().values()) {
      sums.put(node.name(), strategy() == PlacementStrategy.BALANCED ? -sum(node.capacity()) : 0);
      node.resources()
          .forEach((name, state) -> {
            ResourceDefinition definition = of.resources().get(InstanceName.resource(name));
            if (definition != null && state.phase().isPossiblyActive()) {
              sums.merge(node.name(), weight(definition), Long::sum);
            }
          });
    }
    return sums;
  }

  private double imbalance(Map<String, Long> of) {
    double squares = of.values().stream().mapToDouble(load -> (double) load * load).sum();
    return strategy() == PlacementStrategy.MINIMAL ? -squares : squares;
  }

  private static long sum(Map<String, Integer> amounts) {
    return amounts.values().stream().mapToLong(Integer::longValue).sum();
  }
}
