package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.Role;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.AwaitedInstance;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import java.util.List;
import java.util.stream.Stream;

/**
 * Delays a promotion until the {@link AwaitedInstance} has started. A switchover, or a location
 * constraint with a score of INFINITY, overrides this wait.
 *
 * <p>During the wait, a resource that the primary must run beside, such as its IP address, may run
 * only on the awaited node. If it started elsewhere, the primary would have to follow it.
 *
 * <p>See {@code docs/design/failures.md#waiting-for-the-best-instance}.
 */
final class AwaitedPrimaries {
  private AwaitedPrimaries() {}

  static SchedulingResult ban(SchedulingResult decided, Search search) {
    List<ResourceLocation> bans =
        decided.cib().scoredServices().stream()
            .map(decided.decisionIndex()::resource)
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
        AwaitedInstance.of(replicas, index, decided.nodes()::isAvailable).stream()
            .map(instance -> index.node(instance.node()))
            .toList();
    if (awaited.isEmpty()) {
      return bansOfLeaders(behindTheReturnedPrimary(replicas, index), replicas, index);
    }
    List<Replica> waiting =
        Stream.concat(replicas.allowed(), replicas.forbidden().stream())
            .filter(replica -> !replica.pinned())
            .filter(replica -> !AwaitedInstance.keepsItsClaim(replica, replicas, index))
            .toList();
    return Stream.concat(
        waiting.stream().map(replica -> PrimaryChoice.ban(index, r, replica, Role.PROMOTED)),
        bansOfLeaders(
            waiting.stream().filter(replica -> !awaited.contains(replica.node())),
            replicas,
            index));
  }

  /**
   * The last primary may have started before its address could, as while a lost node still holds
   * that. The address must then not lead the role to a replica that is behind.
   */
  private static Stream<Replica> behindTheReturnedPrimary(Replicas replicas, DecisionIndex index) {
    return AwaitedInstance.returned(replicas, index).stream()
        .flatMap(primary ->
            replicas
                .allowed()
                .filter(other -> !other.isStarted() || other.score() < primary.score())
                .filter(other ->
                    replicas.preferenceFor(other, index)
                        <= replicas.preferenceFor(primary, index)));
  }

  private static Stream<ResourceLocation> bansOfLeaders(
      Stream<Replica> beside, Replicas replicas, DecisionIndex index) {
    return beside.flatMap(replica ->
        replicas.leaders().stream()
            .map(leader -> PrimaryChoice.ban(index, leader, replica, Role.STARTED)));
  }
}
