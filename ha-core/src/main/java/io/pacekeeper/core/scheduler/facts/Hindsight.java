package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Findings from one pass of the scheduling engine, which are given to a second pass over the same
 * input. The engine discovers some facts only after it has planned its actions and, like Pacemaker,
 * does not correct the plan. For example, it may find that an ordering constraint blocks the start
 * of one instance of a clone (a resource that runs on several nodes). The second pass knows that
 * from the beginning, and plans no such start.
 *
 * @param blockedStarts the stopped instances that cannot start, by id, each with the reason. If
 *     such a start stayed in the plan, the resources ordered after the clone would restart for
 *     nothing.
 * @param restarts the primary instances that an ordering constraint restarts, by id, each with the
 *     reason. The first pass does not make them primary again after the restart; the second does.
 * @param awaited the indexes of the resources whose shards (numbered parts) must not move for load
 *     balancing now. Another resource waits for these shards in order to start, and each move would
 *     delay that start.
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
     * Returns the id of the placement constraint that bans the sharded resource from the node, to
     * make room for the other service.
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
   * Marks the instances in {@link #blockedStarts} and {@link #restarts} in the input of the
   * scheduling engine, so that its next pass knows which instances cannot start and which must
   * restart.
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
