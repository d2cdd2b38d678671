package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.Role;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import io.pacekeeper.core.scheduler.facts.Vacancies;
import java.util.List;
import java.util.stream.Stream;

/**
 * After all instances of a service were down, delays the promotion until the instance on the last
 * primary's node has started, because that node has the newest data. A switchover, or a location
 * constraint with a score of INFINITY, overrides this wait.
 *
 * <p>During the wait, a resource that the primary must run beside, such as its IP address, may run
 * only on the awaited node. If it started elsewhere, the primary would have to follow it.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 */
final class AwaitedPrimaries {
  private AwaitedPrimaries() {}

  static SchedulingResult ban(SchedulingResult decided, Search search) {
    if (decided.cib().lastPrimaries().isEmpty()) {
      return decided;
    }
    List<ResourceLocation> bans =
        decided.cib().lastPrimaries().stream()
            .filter(LastPrimary::isAwaited)
            .map(last -> decided.decisionIndex().resource(last.resource()))
            .distinct()
            .filter(r -> r >= 0)
            .flatMap(r -> bans(decided, r))
            .toList();
    return bans.isEmpty() ? decided : search.trial(decided.cib().with(bans), decided);
  }

  private static Stream<ResourceLocation> bans(SchedulingResult decided, int r) {
    DecisionIndex index = decided.decisionIndex();
    Replicas replicas = Replicas.of(index, decided.nodes()::isAvailable, r);
    if (replicas == null || !FailedStarts.isWanted(index, decided.reported(), r)) {
      return Stream.empty();
    }
    List<Integer> awaited =
        Vacancies.of(replicas, index, decided.nodes()::isAvailable).awaited().stream()
            .map(last -> index.node(last.node()))
            .toList();
    List<Replica> waiting =
        Stream.concat(replicas.allowed(), replicas.forbidden().stream())
            .filter(replica -> !awaited.isEmpty() && !replica.pinned())
            .toList();
    return Stream.concat(
        waiting.stream().map(replica -> PrimaryChoice.ban(index, r, replica, Role.PROMOTED)),
        waiting.stream()
            .filter(replica -> !awaited.contains(replica.node()))
            .flatMap(replica ->
                replicas.leaders().stream()
                    .map(leader -> PrimaryChoice.ban(index, leader, replica, Role.STARTED))));
  }
}
