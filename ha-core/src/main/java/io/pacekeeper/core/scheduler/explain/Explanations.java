package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Explains any resource by one decision. */
public record Explanations(
    SchedulingResult decided, ExplainedDecision explained, CodeObstacles obstacles, Instant now) {
  /**
   * Returns why a resource or a shard is where it is.
   *
   * @throws IllegalArgumentException if there is no such resource
   */
  public Findings of(String name) {
    int number = number(name);
    return Explainer.explain(
        reasons(), number, name, explained.cases(number, name), obstacles, now);
  }

  /** Returns whether the cluster neither starts nor stops a resource. */
  public boolean isLeftAlone(String name) {
    return decided.reported().of(number(name)).hold() != null;
  }

  /** Returns when each resource is tried again that lacks a node because its start has failed. */
  public SortedMap<String, Instant> nextAttempts() {
    SortedMap<String, Instant> attempts = new TreeMap<>();
    ActionReasons reasons = reasons();
    for (int r = 0; r < decided.decisionIndex().resources.size(); r++) {
      Instant at = reasons.nextAttempt(r);
      if (at != null) {
        attempts.put(decided.decisionIndex().resources.get(r).id(), at);
      }
    }
    return attempts;
  }

  /** Returns the resources that do not run because no node has enough free capacity. */
  public List<String> lackingCapacity() {
    return IntStream.range(0, decided.decisionIndex().resources.size())
        .filter(r -> decided.reported().of(r).hold() == null)
        .filter(r ->
            explained.decision().node(r) == DecisionIndex.NOWHERE && explained.lacksCapacity(r))
        .mapToObj(r -> decided.decisionIndex().resources.get(r).id())
        .toList();
  }

  private ActionReasons reasons() {
    return new ActionReasons(
        decided.decisionIndex(),
        decided.nodes(),
        decided.reported(),
        explained.decision(),
        () -> explained,
        ScoreWords.PRESENT);
  }

  private int number(String name) {
    Cib cib = decided.cib();
    boolean shard = ShardPlacement.isShard(name, cib.resources());
    int number = decided.decisionIndex().known(shard ? InstanceName.resource(name) : name);
    if (number < 0) {
      throw new IllegalArgumentException(
          "unknown resource %s; known resources: %s"
              .formatted(name, String.join(", ", cib.resources().keySet())));
    }
    return number;
  }
}
