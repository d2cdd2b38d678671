package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.StepOrder;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins.Placement;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether successive decisions would form a cycle. Contradictory constraints can make a
 * resource prefer node1 while it runs on node2, and the reverse, so that it would move forever.
 *
 * <p>See {@code docs/design/scheduler.md#endless-moves}.
 */
final class OscillationDetector {
  /** How many decisions are followed to find a circle. A circle usually closes within three. */
  private static final int MAX_DECISIONS = 10;

  /**
   * The most steps for which a decision is also followed step by step. More would take longer than
   * a lease, so the move limit has to suffice.
   */
  private static final int MAX_FOLLOWED = 100;

  /**
   * The states that a cluster would go through again and again.
   *
   * @param ended the instances stopped or demoted on the way
   * @param best where the resources of those instances should stay
   */
  record Circle(Set<Placement> ended, Set<Placement> best) {}

  private OscillationDetector() {}

  /** Returns the circle that a decision leads to, or null if none is found. */
  static @Nullable Circle of(SchedulingResult decided, Search search) {
    if (!canLeadBack(decided)) {
      return null;
    }
    CachedTrials trials = new CachedTrials(decided, search);
    // The DC decides again after each report, so a decision can be carried out in part.
    List<Function<SchedulingResult, Set<Step>>> parts =
        List.of(
            SchedulingResult::steps,
            OscillationDetector::next,
            OscillationDetector::ordered,
            next -> orderedWhileStopping(next, trials));
    boolean numbered =
        decided.decisionIndex().resources.stream().anyMatch(ResourceDefinition::isGloballyUnique);
    return parts.stream()
        .limit(decided.steps().size() > MAX_FOLLOWED ? 1 : parts.size() - (numbered ? 0 : 1))
        .map(part -> walk(decided, trials, part))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * Carries decisions out until the cluster rests, or is where it was before.
   *
   * @param part selects the steps to carry out before the next decision
   */
  private static @Nullable Circle walk(
      SchedulingResult decided, CachedTrials trials, Function<SchedulingResult, Set<Step>> part) {
    // Omits the present state, whose running actions and failures do not recur.
    List<Map<Placement, Phase>> states = new ArrayList<>();
    List<Placement> ended = new ArrayList<>();
    List<Integer> endedBefore = new ArrayList<>();
    SchedulingResult next = decided;
    for (int i = 0; i < MAX_DECISIONS; i++) {
      Set<Step> steps = part.apply(next);
      if (steps.isEmpty()) {
        return null;
      }
      // Includes steps that are never reached: their moves cause the earlier stops.
      for (Step step : next.steps()) {
        if (next.isVoluntary(step)) {
          ended.add(Placement.endedBy(step, next.decisionIndex()));
        }
      }
      Cib then = SupposedSteps.after(next.cib(), steps, next.decisionIndex());
      Map<Placement, Phase> state = placements(then);
      int first = states.indexOf(state);
      if (first >= 0) {
        return circle(
            placements(decided.cib()).keySet(),
            states.subList(first, states.size()),
            ended.subList(endedBefore.get(first), ended.size()));
      }
      states.add(state);
      endedBefore.add(ended.size());
      next = trials.decide(then);
    }
    return null;
  }

  /** The best state runs the most instances. In a tie, it is the nearest to the present state. */
  private static Circle circle(
      Set<Placement> present, List<Map<Placement, Phase>> states, List<Placement> ended) {
    Set<Placement> best =
        new HashSet<>(
            Collections.max(
                Lists.transform(states, Map::keySet),
                Comparator.<Set<Placement>>comparingInt(Set::size)
                    .thenComparingInt(state -> Sets.intersection(state, present).size())));
    // Pins all instances of a moving resource, or the engine would move another instance.
    Set<String> moving = ended.stream().map(Placement::resource).collect(Collectors.toSet());
    best.removeIf(placement -> !moving.contains(placement.resource()));
    return new Circle(new HashSet<>(ended), best);
  }

  /** Returns the steps that wait for no other one. */
  private static Set<Step> next(SchedulingResult decided) {
    Set<Step> steps = decided.steps();
    return steps.stream()
        .filter(step -> Collections.disjoint(step.after(), steps))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the steps that are ordered at once: those that wait for no other node, as many as the
   * cluster's limits allow.
   */
  private static Set<Step> ordered(SchedulingResult decided) {
    TransitionOptions limits = decided.decisionIndex().options.transition();
    Set<Step> ordered = new LinkedHashSet<>();
    Multiset<Integer> nodes = HashMultiset.create();
    for (Step step : StepOrder.of(decided)) {
      // A step with notifications is ordered only when no step comes before it.
      boolean notified =
          decided.decisionIndex().resources.get(step.resource()).handling().notifyTimeout() != null;
      boolean waits =
          step.after().stream()
              .anyMatch(
                  first -> notified || first.node() != step.node() || !ordered.contains(first));
      boolean full =
          isReached(limits.batchLimit(), ordered.size())
              || isReached(limits.nodeActionLimit(), nodes.count(step.node()));
      if (!waits && !full) {
        ordered.add(step);
        nodes.add(step.node());
      }
    }
    return ordered;
  }

  /**
   * Returns the steps that are ordered at once, and the starts with which the next decision fills
   * the place of a numbered instance again. The engine may place an instance that is stopping
   * elsewhere than one that runs or has stopped.
   */
  private static Set<Step> orderedWhileStopping(SchedulingResult decided, CachedTrials trials) {
    Cib cib = decided.cib();
    DecisionIndex decisionIndex = decided.decisionIndex();
    Set<Step> steps = ordered(decided);
    List<Step> stops =
        steps.stream()
            .filter(step -> step.operation() == Operation.STOP && decided.isVoluntary(step))
            .filter(step -> decisionIndex.resources.get(step.resource()).isGloballyUnique())
            .toList();
    if (stops.isEmpty()) {
      return steps;
    }
    SortedMap<String, NodeState> nodes =
        new TreeMap<>(SupposedSteps.after(cib, steps, decisionIndex).nodes());
    for (Step stop : stops) {
      ResourceState stopping =
          decisionIndex.nodes.get(stop.node()).resource(stop.name()).with(Phase.STOPPING);
      nodes.computeIfPresent(
          decisionIndex.nodeName(stop.node()),
          (name, node) -> {
            SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
            states.put(stop.name(), stopping);
            return node.withResources(states);
          });
    }
    SchedulingResult meanwhile = trials.decide(cib.withNodes(nodes));
    List<Step> back =
        ordered(meanwhile).stream()
            .filter(step -> step.operation() == Operation.START)
            .filter(step ->
                stops.stream()
                    .anyMatch(
                        stop -> stop.node() == step.node() && stop.resource() == step.resource()))
            .toList();
    steps.addAll(back);
    return steps;
  }

  private static boolean isReached(int limit, int count) {
    return limit > 0 && count >= limit;
  }

  /** Returns whether anything healthy is to be stopped or demoted where it could stay. */
  private static boolean canLeadBack(SchedulingResult decided) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    return decisionIndex.nodes.stream().noneMatch(node -> node.membership() == Membership.UNCLEAN)
        && decided.steps().stream()
            .anyMatch(step -> decided.isVoluntary(step) && !comesToRest(step, decisionIndex));
  }

  /**
   * Shards move only towards even counts, unless they compete with others for room. A sticky
   * service or group that nothing else is tied to moves only to its best node, whose score depends
   * on no other resource.
   */
  private static boolean comesToRest(Step step, DecisionIndex decisionIndex) {
    ResourceDefinition definition = decisionIndex.resources.get(step.resource());
    if (definition.cloning() == null) {
      return !decisionIndex.options.placement().countsCapacity()
          && Objects.requireNonNullElse(
                  decisionIndex.groupOf(step.resource()), List.of(step.resource()))
              .stream()
              .map(decisionIndex.resources::get)
              .allMatch(one ->
                  one.stickiness() > 0
                      && decisionIndex
                          .graph
                          .ties(one.id(), Edge.class)
                          .allMatch(edge -> edge.origin() == Edge.Origin.GROUP));
    }
    return definition.isSharded()
        && (definition.needs().utilization().isEmpty()
            || !decisionIndex.options.placement().countsCapacity());
  }

  /** Returns what is active where, and what is promoted. */
  private static Map<Placement, Phase> placements(Cib cib) {
    Map<Placement, Phase> placements = new HashMap<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive()) {
              boolean promoted = state.promotion().stage() == Stage.PROMOTED;
              placements.put(new Placement(name, node.name(), false), state.phase());
              placements.put(new Placement(name, node.name(), promoted), state.phase());
            }
          });
    }
    return placements;
  }
}
