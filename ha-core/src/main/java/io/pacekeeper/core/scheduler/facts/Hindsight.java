package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Facts that one run of the scheduling engine discovers too late, and that the next run gets in
 * advance. For example, the engine learns only from the ordering constraints that one instance of a
 * clone (a resource that runs on several nodes) cannot start. By then the engine has created the
 * instance's actions and, like Pacemaker, does not correct them. So the engine decides the same
 * input again, with that start marked as blocked. Both maps lead from the engine's id of an
 * instance to the engine's reason.
 *
 * @param blockedStarts the stopped instances that cannot start on their assigned node. Unless
 *     marked, such a start would make every decision restart the resources that start after the
 *     clone.
 * @param restarts the primary instances that an ordering constraint restarts. Unless marked, they
 *     would lose the primary role while other resources need it, and regain it only in the next
 *     decision.
 * @param awaited the indexes of the resources whose shards (numbered parts) must not move for load
 *     balancing, because another resource's start would then wait for one round of moves after the
 *     other
 * @param vacancies the nodes that shards have to leave, to make room for other services
 */
public record Hindsight(
    Map<String, String> blockedStarts,
    Map<String, String> restarts,
    Set<Integer> awaited,
    List<Vacancy> vacancies) {
  public static final Hindsight NONE = new Hindsight(Map.of(), Map.of(), Set.of(), List.of());

  /**
   * A node that the parts (shards) of one resource must leave, to make room for another service.
   * The components are the indexes of the sharded resource, the node and the service.
   */
  public record Vacancy(int shards, int node, int service) {
    /**
     * Returns the id of the scheduler's constraint that keeps the resource's parts off this node.
     */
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

  /**
   * Tells the scheduling engine, before it decides again, which starts its previous run found
   * impossible and which primaries it found to restart.
   */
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
