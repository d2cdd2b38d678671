package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.VacatedNodes.Vacancy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the engine learns about instances of clones only when it applies the orders. It has created
 * their actions by then and, as Pacemaker, does not correct them. So it decides the same input
 * again, and is told this beforehand. The keys are the engine's ids, and the values its reasons.
 *
 * @param blockedStarts the stopped instances that cannot start on the node that they got. Such a
 *     start would restart in every decision what starts after the clone.
 * @param restarts the promoted instances that an order restarts. They would be demoted under what
 *     needs their promotion, and be promoted again only by the next decision.
 * @param awaited the resources whose shards must not move for balance, because a start would then
 *     wait for one round after the other
 * @param vacancies the nodes that shards have to leave to services
 */
record Hindsight(
    Map<String, String> blockedStarts,
    Map<String, String> restarts,
    Set<Integer> awaited,
    List<Vacancy> vacancies) {
  static final Hindsight NONE = new Hindsight(Map.of(), Map.of(), Set.of(), List.of());

  /** Tells the engine of the starts that are blocked, if anything healthy would end. */
  static SchedulingResult blockStarts(SchedulingResult decided, Search search) {
    Map<String, String> blocked = of(decided).blockedStarts;
    Hindsight known = decided.pins().hindsight();
    return blocked.isEmpty()
        ? decided
        : search.again(
            decided, new Hindsight(blocked, known.restarts, known.awaited, known.vacancies));
  }

  /** Each promotion that is added can restart the next promotable clone of a chain. */
  static SchedulingResult promoteAgain(SchedulingResult decided, Search search) {
    Hindsight known = decided.pins().hindsight();
    Map<String, String> all = new HashMap<>(known.restarts);
    all.putAll(of(decided).restarts);
    return all.keySet().equals(known.restarts.keySet())
        ? decided
        : search.again(
            decided, new Hindsight(known.blockedStarts, all, known.awaited, known.vacancies));
  }

  private static Hindsight of(SchedulingResult decided) {
    return decided.steps().stream().anyMatch(decided::isVoluntary)
        ? of(decided.decision().working())
        : NONE;
  }

  private static Hindsight of(WorkingSet working) {
    Hindsight found = new Hindsight(new HashMap<>(), new HashMap<>(), Set.of(), List.of());
    working.resources().stream().filter(WorkingClone.class::isInstance).forEach(found::read);
    return found;
  }

  private void read(WorkingResource resource) {
    resource.children().forEach(this::read);
    if (!(resource instanceof WorkingPrimitive)) {
      return;
    }
    for (Action action : resource.actions()) {
      if (action.task().equals(Task.START) && !action.optional()) {
        String reason = Objects.requireNonNullElse(action.reason(), "");
        if (!action.runnable() && resource.runningOn().isEmpty()) {
          blockedStarts.put(resource.id(), reason);
        } else if (action.runnable() && lacksPromotion(resource)) {
          restarts.put(resource.id(), reason);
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

  Hindsight withAwaited(Set<Integer> resources) {
    return new Hindsight(blockedStarts, restarts, resources, vacancies);
  }

  Hindsight withVacancies(List<Vacancy> more) {
    return new Hindsight(
        blockedStarts,
        restarts,
        awaited,
        Stream.concat(vacancies.stream(), more.stream()).toList());
  }

  /** Tells the engine of it, before the engine decides. */
  void applyTo(WorkingSet working) {
    if (!equals(NONE)) {
      working.resources().forEach(this::apply);
    }
  }

  private void apply(WorkingResource resource) {
    resource.children().forEach(this::apply);
    if (resource instanceof WorkingPrimitive primitive) {
      primitive.setWhyStartIsBlocked(blockedStarts.get(primitive.id()));
      primitive.setWhyItRestarts(restarts.get(primitive.id()));
    }
  }
}
