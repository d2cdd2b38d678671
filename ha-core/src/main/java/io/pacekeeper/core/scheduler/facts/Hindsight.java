package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import java.util.Map;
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
public record Hindsight(
    Map<String, String> blockedStarts,
    Map<String, String> restarts,
    Set<Integer> awaited,
    List<Vacancy> vacancies) {
  public static final Hindsight NONE = new Hindsight(Map.of(), Map.of(), Set.of(), List.of());

  /** A node that the shards of a resource leave to a service. */
  public record Vacancy(int shards, int node, int service) {
    /** Returns the id of its ban in the engine. */
    public String id() {
      return "vacancy-" + shards + "-" + service;
    }
  }

  public Hindsight withAwaited(Set<Integer> resources) {
    return new Hindsight(blockedStarts, restarts, resources, vacancies);
  }

  public Hindsight withVacancies(List<Vacancy> more) {
    return new Hindsight(
        blockedStarts,
        restarts,
        awaited,
        Stream.concat(vacancies.stream(), more.stream()).toList());
  }

  /** Tells the engine of it, before the engine decides. */
  public void applyTo(WorkingSet working) {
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
