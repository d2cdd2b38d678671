package io.pacekeeper.core.scheduler;

import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.scheduler.Decision.Step;
import io.pacekeeper.core.scheduler.Pins.Placement;
import io.pacekeeper.core.scheduler.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.RoundTrip.Circle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A decision, and everything that it was made from.
 *
 * @param steps what may be begun now
 */
record SchedulingResult(
    DecisionIndex decisionIndex,
    History history,
    NodeStatus nodes,
    Decision decision,
    Set<Step> steps) {

  /** How often pins are added. The limit of moves ends what is left after that. */
  private static final int MAX_ROUNDS = 8;

  /**
   * Decides about a cluster. If carrying decisions out would lead round in a circle, the instances
   * that run on that circle are pinned, and the engine decides again about all others.
   *
   * @param listScores whether the scores are wanted
   */
  static SchedulingResult of(Cib cib, Instant now, boolean listScores) {
    Retries retries =
        Retries.decide(
            cib, each -> of(DecisionIndex.of(each), now, Pins.of(cib.restless()), listScores));
    SchedulingResult decided = retries.decided();
    DecisionIndex decisionIndex = decided.decisionIndex();
    SchedulingResult unfixed = decided;
    for (int i = 0; i < MAX_ROUNDS; i++) {
      Pins pins = decided.withMorePins(retries.cib(), now, unfixed);
      if (pins.equals(decided.history.pins())) {
        break;
      }
      decided = of(decisionIndex, now, pins, listScores);
      unfixed = pins.fixed().isEmpty() ? decided : unfixed;
    }
    // An order counts more than a pin, as when a database fails under its application.
    return decided.endsOutOfOrder(unfixed).isEmpty() ? decided : unfixed;
  }

  /** Decides about a cluster with these pins, and again if the engine learns something too late. */
  static SchedulingResult of(
      DecisionIndex decisionIndex, Instant now, Pins pins, boolean listScores) {
    Function<Hindsight, SchedulingResult> decider =
        learned -> once(decisionIndex, now, pins.with(learned), listScores);
    SchedulingResult decided =
        new VacatedNodes(decisionIndex, decider).improve(decider.apply(Hindsight.NONE));
    Hindsight known = decided.history.pins().hindsight();
    if (decided.steps.stream().noneMatch(decided::isVoluntary)) {
      return decided;
    }
    // Blocked starts come first, since a restart that only they cause is needless.
    Map<String, String> blocked = Hindsight.of(decided.decision.working()).blockedStarts();
    if (!blocked.isEmpty()) {
      known = known.withBlockedStarts(blocked);
      decided = decider.apply(known);
    }
    Set<Integer> awaited = decided.awaitedShards();
    if (!awaited.isEmpty()) {
      known = known.withAwaited(awaited);
      decided = decider.apply(known);
    }
    // Each promotion that is added can restart the next promotable clone of a chain.
    for (int i = 0; i < MAX_ROUNDS; i++) {
      Hindsight more = known.withRestarts(Hindsight.of(decided.decision.working()).restarts());
      if (more.equals(known)) {
        break;
      }
      known = more;
      decided = decider.apply(known);
    }
    return decided;
  }

  /** Returns the resources whose shards would move while something is down that waits for them. */
  private Set<Integer> awaitedShards() {
    Set<Integer> moving =
        steps.stream()
            .filter(this::isVoluntary)
            .map(Step::resource)
            .filter(r -> decisionIndex.resources.get(r).isSharded())
            .collect(Collectors.toSet());
    return decision.steps().stream()
        .filter(step -> step.operation() == Operation.START)
        .filter(step -> !steps.contains(step) || !step.after().isEmpty())
        .filter(step -> step.after().stream().allMatch(first -> !first.name().equals(step.name())))
        .map(step -> Act.reaching(decisionIndex.graphId(step.resource()), false))
        .distinct()
        .flatMap(decisionIndex.graph::waitsOf)
        .filter(wait -> wait.origin() != Origin.GROUP)
        .map(wait -> decisionIndex.resource(wait.first().resource()))
        .filter(moving::contains)
        .collect(Collectors.toSet());
  }

  private static SchedulingResult once(
      DecisionIndex decisionIndex, Instant now, Pins pins, boolean listScores) {
    History history = History.of(decisionIndex, now, pins);
    NodeStatus nodes = NodeStatus.of(decisionIndex, history);
    Decision decision = Decision.of(decisionIndex, nodes, history, now, listScores);
    Set<Step> steps = new PendingStepFilter(decisionIndex, history, decision).begun();
    return new SchedulingResult(decisionIndex, history, nodes, decision, steps);
  }

  /**
   * Returns the same pins if they are enough. Instances are fixed only after stickiness failed.
   *
   * @param unfixed the decision before any instance was fixed
   */
  private Pins withMorePins(Cib cib, Instant now, SchedulingResult unfixed) {
    Pins pins = history.pins();
    if (!pins.isEmpty()) {
      Set<Placement> ending = ended(this::isVoluntary);
      Set<Placement> anyway = unfixed.ended(SchedulingResult::ends);
      // Others can take a fixed instance as a reason to move, which they would not do otherwise.
      ending.removeIf(one -> anyway.contains(one) && !pins.restless().contains(one.resource()));
      if (!pins.restless().isEmpty()) {
        // Nothing has failed or changed, so what a restless resource needs can stay, too.
        endsOutOfOrder(unfixed).stream()
            .filter(this::isVoluntary)
            .forEach(step -> ending.add(Placement.endedBy(step, decisionIndex)));
      }
      if (!pins.fixed().containsAll(ending)) {
        return pins.withFixed(ending);
      }
    }
    Circle circle = RoundTrip.of(cib, this, now);
    if (circle == null) {
      return pins;
    }
    if (!pins.sticky().containsAll(circle.best())) {
      return pins.withSticky(circle.best());
    }
    Set<Placement> lost = Sets.intersection(circle.ended(), circle.best());
    // An instance that is fixed cannot be promoted, so the others are tried first.
    Set<Placement> harmless = Sets.filter(lost, one -> one.promoted() || !isPromotable(one));
    return Stream.of(harmless, lost, circle.ended())
        .filter(more -> !pins.fixed().containsAll(more))
        .findFirst()
        .map(pins::withFixed)
        .orElse(pins);
  }

  private boolean isPromotable(Placement placement) {
    int r = decisionIndex.resource(placement.resource());
    return r >= 0 && decisionIndex.resources.get(r).isPromotable();
  }

  private Set<Placement> ended(Predicate<Step> by) {
    return steps.stream()
        .filter(by)
        .map(step -> Placement.endedBy(step, decisionIndex))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns whether a step stops or demotes something healthy on a node where it could stay. */
  boolean isVoluntary(Step step) {
    Place place = history.place(step.resource(), step.name(), step.node());
    return ends(step)
        && place != null
        && Pins.runsWell(place)
        && nodes.isAvailable(step.node())
        && decisionIndex.hasCode(step.resource(), step.node());
  }

  private static boolean ends(Step step) {
    return step.operation() == Operation.STOP || step.operation() == Operation.DEMOTE;
  }

  /** Returns the stops and demotions that should follow one which a fixed instance has skipped. */
  private List<Step> endsOutOfOrder(SchedulingResult unfixed) {
    if (history.pins().fixed().isEmpty()) {
      return List.of();
    }
    Set<Placement> ending = ended(SchedulingResult::ends);
    Set<Step> skipped = new HashSet<>();
    List<Step> early = new ArrayList<>();
    for (Step step : StepOrder.of(unfixed)) {
      if (ends(step) && !ending.contains(Placement.endedBy(step, decisionIndex))) {
        skipped.add(step);
      } else if (ends(step)
          && step.after().stream().anyMatch(first -> needs(first, step, skipped))) {
        early.add(step);
      }
    }
    return early;
  }

  /** The instances of one clone may end in an order, but they do not need each other. */
  private static boolean needs(Step first, Step then, Set<Step> skipped) {
    return skipped.contains(first) && first.resource() != then.resource();
  }
}
