package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.scheduler.Decision.Step;
import java.util.Set;
import java.util.stream.Collectors;

/** Pauses the balance of shards while something is down that waits for them. */
final class AwaitedShards {
  private AwaitedShards() {}

  static SchedulingResult pauseBalance(SchedulingResult decided, Search search) {
    Set<Integer> awaited = awaited(decided);
    return awaited.isEmpty()
        ? decided
        : search.again(decided, decided.pins().hindsight().withAwaited(awaited));
  }

  private static Set<Integer> awaited(SchedulingResult decided) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    Set<Integer> moving =
        decided.steps().stream()
            .filter(step -> decisionIndex.resources.get(step.resource()).isSharded())
            .filter(decided::isVoluntary)
            .map(Step::resource)
            .collect(Collectors.toSet());
    if (moving.isEmpty()) {
      return moving;
    }
    return decided.decision().steps().stream()
        .filter(step -> step.operation() == Operation.START)
        .filter(step -> !decided.steps().contains(step) || !step.after().isEmpty())
        .filter(step -> step.after().stream().allMatch(first -> !first.name().equals(step.name())))
        .map(step -> Act.reaching(decisionIndex.graphId(step.resource()), false))
        .distinct()
        .flatMap(decisionIndex.graph::waitsOf)
        .filter(wait -> wait.origin() != Origin.GROUP)
        .map(wait -> decisionIndex.resource(wait.first().resource()))
        .filter(moving::contains)
        .collect(Collectors.toSet());
  }
}
