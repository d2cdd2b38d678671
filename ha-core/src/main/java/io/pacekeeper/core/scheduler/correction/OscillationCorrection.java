package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.Sets;
import io.pacekeeper.core.scheduler.correction.OscillationDetector.Circle;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.StepOrder;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.Pins.Placement;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prevents endless moves. If successive decisions would move instances in a cycle, this class pins
 * those instances to their nodes, and has the policy engine place the other resources again. If a
 * cycle goes undetected, the {@code move-limit} setting ends it. There are two strengths of pin:
 *
 * <ol>
 *   <li>The instance gets a score of {@code INFINITY} on its node. Mandatory constraints can
 *       override that score.
 *   <li>If the cycle remains, the engine is told not to touch the instance at all. This pin is
 *       dropped if the instance depends on a resource that has to stop, because the instance must
 *       then stop first.
 * </ol>
 *
 * <p>A pin applies to one instance, so the other instances of the same resource can still start.
 */
final class OscillationCorrection implements Correction {
  /** The decision before any instance was fixed. */
  private @Nullable SchedulingResult unfixed;

  private boolean done;

  @Override
  public SchedulingResult revise(SchedulingResult decided, Search search) {
    if (done) {
      return decided;
    }
    SchedulingResult before =
        unfixed == null || decided.pins().fixed().isEmpty() ? decided : unfixed;
    unfixed = before;
    Pins pins = withMorePins(decided, before, search);
    done = pins.equals(decided.pins());
    return done ? conclude(decided, search) : search.trial(decided.decisionIndex(), pins);
  }

  /** An order constraint overrides a pin, as when a database fails under its application. */
  @Override
  public SchedulingResult conclude(SchedulingResult decided, Search search) {
    return unfixed == null || endsOutOfOrder(decided, unfixed).isEmpty() ? decided : unfixed;
  }

  /** Returns the same pins if they are enough. Instances are fixed only after stickiness failed. */
  private static Pins withMorePins(
      SchedulingResult decided, SchedulingResult unfixed, Search search) {
    Pins pins = decided.pins();
    if (!pins.isEmpty()) {
      Set<Placement> ending = decided.ended(decided::isVoluntary);
      Set<Placement> anyway = unfixed.ended(Step::ends);
      // A fixed instance can make others move that would otherwise stay.
      ending.removeIf(one -> anyway.contains(one) && !pins.restless().contains(one.resource()));
      if (!pins.restless().isEmpty()) {
        // Nothing has failed or changed, so a restless resource's dependencies can stay, too.
        endsOutOfOrder(decided, unfixed).stream()
            .filter(decided::isVoluntary)
            .forEach(step -> ending.add(Placement.endedBy(step, decided.decisionIndex())));
      }
      if (!pins.fixed().containsAll(ending)) {
        return pins.withFixed(ending);
      }
    }
    Circle circle = OscillationDetector.of(decided, search);
    if (circle == null) {
      return pins;
    }
    if (!pins.sticky().containsAll(circle.best())) {
      return pins.withSticky(circle.best());
    }
    Set<Placement> lost = Sets.intersection(circle.ended(), circle.best());
    // An instance that is fixed cannot be promoted, so the others are tried first.
    Set<Placement> harmless =
        Sets.filter(lost, one -> one.promoted() || !isPromotable(one, decided.decisionIndex()));
    return Stream.of(harmless, lost, circle.ended())
        .filter(more -> !pins.fixed().containsAll(more))
        .findFirst()
        .map(pins::withFixed)
        .orElse(pins);
  }

  private static boolean isPromotable(Placement placement, DecisionIndex decisionIndex) {
    int r = decisionIndex.resource(placement.resource());
    return r >= 0 && decisionIndex.resources.get(r).isPromotable();
  }

  /** Returns the stops and demotions that should follow a step that a fixed instance skips. */
  private static List<Step> endsOutOfOrder(SchedulingResult decided, SchedulingResult unfixed) {
    if (decided.pins().fixed().isEmpty()) {
      return List.of();
    }
    Set<Placement> ending = decided.ended(Step::ends);
    Set<Step> skipped = new HashSet<>();
    List<Step> early = new ArrayList<>();
    for (Step step : StepOrder.of(unfixed)) {
      if (step.ends() && !ending.contains(Placement.endedBy(step, decided.decisionIndex()))) {
        skipped.add(step);
      } else if (step.ends()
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
