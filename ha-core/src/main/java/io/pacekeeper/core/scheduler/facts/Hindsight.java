package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.policy.working.BlockedStart;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Findings from one run of the policy engine, for a second run on the same input. The engine
 * discovers some facts only after it has planned its actions and, like Pacemaker, does not correct
 * the plan. For example, an order may block the start of one instance of a clone. The second run
 * knows that from the beginning, and plans no such start.
 *
 * @param blockedStarts the stopped instances that cannot start, by id, each with the reason.
 *     Planning such a start would needlessly restart the clone's dependents.
 * @param restarts the primaries that an order restarts, by id, each with the reason. Only the
 *     second run promotes them again, and stops and starts their dependents around the restart.
 *     Pacemaker promotes them in its next transition, and their dependents keep running meanwhile.
 * @param awaited the resources whose shards must not move for balance now, because each move would
 *     delay the start of a resource that waits for them
 * @param vacancies the nodes that shards have to leave, to make room for other services
 */
public record Hindsight(
    Map<String, BlockedStart> blockedStarts,
    Map<String, String> restarts,
    Set<Integer> awaited,
    List<Vacancy> vacancies) {
  public static final Hindsight NONE = new Hindsight(Map.of(), Map.of(), Set.of(), List.of());

  /** A node that a resource's shards must leave for another service. All components are indexes. */
  public record Vacancy(int shards, int node, int service) {
    /** Returns the id of the constraint that bans the shards from the node. */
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

  /** Marks the {@link #blockedStarts} and {@link #restarts} in the engine's working set. */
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
