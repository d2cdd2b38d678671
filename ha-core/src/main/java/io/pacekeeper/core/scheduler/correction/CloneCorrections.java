package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.BlockedStart;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.Hindsight;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Improves the policy engine's plan for clones. The engine notices too late that the start of an
 * instance is blocked, or that a primary has to restart. This class finds such cases in a decision,
 * and runs the engine again with these facts given in advance, as {@link Hindsight}.
 */
final class CloneCorrections {
  private CloneCorrections() {}

  /** Tells the engine which starts are blocked, if a healthy instance would stop or be demoted. */
  static SchedulingResult blockStarts(SchedulingResult decided, Search search) {
    Map<String, BlockedStart> blocked = of(decided).blockedStarts();
    Hindsight known = decided.pins().hindsight();
    return blocked.isEmpty()
        ? decided
        : search.again(
            decided, new Hindsight(blocked, known.restarts(), known.awaited(), known.vacancies()));
  }

  /** Each promotion that is added can restart the next promotable clone of a chain. */
  static SchedulingResult promoteAgain(SchedulingResult decided, Search search) {
    Hindsight known = decided.pins().hindsight();
    Map<String, String> all = new HashMap<>(known.restarts());
    all.putAll(of(decided).restarts());
    return all.keySet().equals(known.restarts().keySet())
        ? decided
        : search.again(
            decided, new Hindsight(known.blockedStarts(), all, known.awaited(), known.vacancies()));
  }

  private static Hindsight of(SchedulingResult decided) {
    return decided.steps().stream().anyMatch(decided::isVoluntary)
        ? of(decided.decision().working())
        : Hindsight.NONE;
  }

  private static Hindsight of(WorkingSet working) {
    Hindsight found = new Hindsight(new HashMap<>(), new HashMap<>(), Set.of(), List.of());
    working.resources().stream()
        .filter(WorkingClone.class::isInstance)
        .forEach(clone -> read(clone, found));
    return found;
  }

  private static void read(WorkingResource resource, Hindsight found) {
    resource.children().forEach(child -> read(child, found));
    if (!(resource instanceof WorkingPrimitive)) {
      return;
    }
    for (Action action : resource.actions()) {
      if (action.task().equals(Task.START) && !action.optional()) {
        String reason = Objects.requireNonNullElse(action.reason(), "");
        if (!action.runnable() && resource.runningOn().isEmpty()) {
          found.blockedStarts().put(resource.id(), new BlockedStart(reason, action.hindrance()));
        } else if (action.runnable() && lacksPromotion(resource)) {
          found.restarts().put(resource.id(), reason);
        }
      }
    }
  }

  private static boolean lacksPromotion(WorkingResource instance) {
    return instance.role() == Role.PROMOTED
        && instance.nextRole() == Role.PROMOTED
        && instance.actions().stream()
            .anyMatch(action -> action.task().equals(Task.PROMOTE) && action.optional());
  }
}
