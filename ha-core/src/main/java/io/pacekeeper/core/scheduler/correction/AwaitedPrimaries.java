package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.Role;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.Copies;
import io.pacekeeper.core.scheduler.facts.Copy;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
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
    Copies copies = Copies.of(index, decided.nodes()::isAvailable, r);
    if (copies == null || !FailedStarts.isWanted(index, decided.reported(), r)) {
      return Stream.empty();
    }
    List<Integer> awaited =
        Vacancies.of(copies, index, decided.nodes()::isAvailable).awaited().stream()
            .map(last -> index.node(last.node()))
            .toList();
    List<Copy> waiting =
        Stream.concat(copies.allowed(), copies.forbidden().stream())
            .filter(copy -> !awaited.isEmpty() && !copy.pinned())
            .toList();
    return Stream.concat(
        waiting.stream().map(copy -> Succession.ban(index, r, copy, Role.PROMOTED)),
        waiting.stream()
            .filter(copy -> !awaited.contains(copy.node()))
            .flatMap(
                copy ->
                    copies.leaders().stream()
                        .map(leader -> Succession.ban(index, leader, copy, Role.STARTED))));
  }
}
