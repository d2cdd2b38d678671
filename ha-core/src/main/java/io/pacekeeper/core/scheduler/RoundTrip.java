package io.pacekeeper.core.scheduler;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.scheduler.Decision.Step;
import io.pacekeeper.core.scheduler.ResourceStatus.Place;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds changes that would lead the cluster back to where it is. Constraints can contradict each
 * other, so that a resource prefers each node while it is on another one, and would move for ever.
 */
final class RoundTrip {
  /** More decisions than a way back takes: none of random clusters took more than three. */
  private static final int LONGEST = 10;

  /**
   * Up to how many steps a decision is also followed step by step. For more, that would take longer
   * than a lease, and the limit of moves has to be enough.
   */
  private static final int MOST_FOLLOWED = 100;

  private static final List<Operation> IN_ORDER =
      List.of(Operation.DEMOTE, Operation.STOP, Operation.START, Operation.PROMOTE);
  private static final String PROMOTED = Phase.STARTED + " " + Stage.PROMOTED;

  private RoundTrip() {}

  /**
   * Returns the resources that would move or restart only to come back to where they are; none if
   * the cluster comes to rest, or if more runs on the way than now.
   */
  static Set<String> of(Cib cib, Deliberation decided, Instant now) {
    if (!canLeadBack(decided)) {
      return new HashSet<>();
    }
    // The DC decides again after each report, so a decision can be carried out in part.
    List<Function<Deliberation, Set<Step>>> parts =
        List.of(Deliberation::steps, RoundTrip::next, RoundTrip::ordered);
    return parts.stream()
        .limit(decided.steps().size() > MOST_FOLLOWED ? 1 : parts.size())
        .map(part -> wayBack(cib, decided, now, part))
        .filter(moving -> !moving.isEmpty())
        .findFirst()
        .orElseGet(HashSet::new);
  }

  /**
   * Carries decisions out until the cluster is where it was.
   *
   * @param part what is carried out before the next decision
   */
  private static Set<String> wayBack(
      Cib cib, Deliberation decided, Instant now, Function<Deliberation, Set<Step>> part) {
    Set<String> moving = new HashSet<>();
    Set<SortedMap<String, String>> seen = new HashSet<>();
    SortedMap<String, String> start = places(after(cib, Set.of(), decided.roster()));
    SortedMap<String, String> places = start;
    Set<String> first = Set.of();
    boolean better = false;
    boolean elsewhere = false;
    Cib then = cib;
    Deliberation next = decided;
    for (int i = 0; i < LONGEST; i++) {
      Set<Step> steps = part.apply(next);
      if (i == 0) {
        first = names(steps);
      } else if (!steps.isEmpty() && places.equals(start) && names(steps).equals(first)) {
        // Everything is where it was, and the same is to restart again.
        return better ? Set.of() : moving;
      }
      moving.addAll(next.moving());
      then = after(then, steps, next.roster());
      places = places(then);
      better |= worth(places) > worth(start);
      if (elsewhere && places.equals(start)) {
        return better ? Set.of() : moving;
      }
      elsewhere |= !places.equals(start);
      if (steps.isEmpty() || !seen.add(places)) {
        return Set.of();
      }
      next = Deliberation.of(Roster.of(then), now, Set.of(), false);
    }
    return Set.of();
  }

  private static Set<String> names(Set<Step> steps) {
    return steps.stream()
        .map(step -> step.operation() + " " + step.name() + " " + step.node())
        .collect(Collectors.toSet());
  }

  /** Returns the steps that wait for no other one. */
  private static Set<Step> next(Deliberation decided) {
    Set<Step> steps = decided.steps();
    return steps.stream()
        .filter(step -> Collections.disjoint(step.after(), steps))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the steps that nodes are ordered at once: those that wait for no other node, as many as
   * the cluster's limits allow.
   */
  private static Set<Step> ordered(Deliberation decided) {
    TransitionOptions limits = decided.roster().options.transition();
    Set<Step> ordered = new LinkedHashSet<>();
    Multiset<Integer> nodes = HashMultiset.create();
    for (Step step : StepOrder.of(decided)) {
      // What other instances are notified of is ordered only when nothing comes before it.
      boolean notified =
          decided.roster().resources.get(step.resource()).handling().notifyTimeout() != null;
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

  private static boolean isReached(int limit, int count) {
    return limit > 0 && count >= limit;
  }

  /** Returns whether anything healthy is to be stopped or demoted where it could stay. */
  private static boolean canLeadBack(Deliberation decided) {
    Roster roster = decided.roster();
    return roster.nodes.stream().noneMatch(node -> node.membership() == Membership.UNCLEAN)
        && decided.steps().stream().anyMatch(step -> isVoluntary(decided, step));
  }

  private static boolean isVoluntary(Deliberation decided, Step step) {
    Place place = decided.history().of(step.resource()).place(step.name(), step.node());
    return (step.operation() == Operation.STOP || step.operation() == Operation.DEMOTE)
        && place != null
        && (place.phase() == Phase.STARTED || place.isStarting())
        && decided.nodes().isAvailable(step.node());
  }

  /** Returns the cluster after these steps and everything that is under way. */
  static Cib after(Cib cib, Collection<Step> steps, Roster roster) {
    Map<String, List<Step>> byNode =
        steps.stream()
            .sorted(Comparator.comparing(step -> IN_ORDER.indexOf(step.operation())))
            .collect(Collectors.groupingBy(step -> roster.nodeName(step.node())));
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) -> after(node, byNode.getOrDefault(name, List.of())));
    return cib.withNodes(nodes);
  }

  private static ResourceState settled(ResourceState state) {
    Stage stage =
        switch (state.promotion().stage()) {
          case PROMOTING, UNKNOWN, PROMOTED -> Stage.PROMOTED;
          case DEMOTING, UNPROMOTED -> Stage.UNPROMOTED;
        };
    Phase phase =
        switch (state.phase()) {
          case STARTING, UNKNOWN -> Phase.STARTED;
          case STOPPING -> Phase.STOPPED;
          default -> state.phase();
        };
    return state.with(phase).with(state.promotion().with(stage));
  }

  private static NodeState after(NodeState node, List<Step> steps) {
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    states.replaceAll((name, state) -> settled(state));
    for (Step step : steps) {
      states.put(
          step.name(),
          states.getOrDefault(step.name(), ResourceState.STOPPED).after(step.operation()));
    }
    return node.withResources(states);
  }

  /** Returns what is active where, and in which role. */
  private static SortedMap<String, String> places(Cib cib) {
    SortedMap<String, String> places = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach(
              (name, state) -> {
                if (state.phase().isPossiblyActive()) {
                  places.put(
                      name + " on " + node.name(), state.phase() + " " + state.promotion().stage());
                }
              });
    }
    return places;
  }

  /** Returns how much runs: a promoted instance is worth two. */
  private static long worth(SortedMap<String, String> places) {
    return places.size() + places.values().stream().filter(PROMOTED::equals).count();
  }
}
