package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;

/**
 * Everything that one run of the scheduler decides from. The same input always leads to the same
 * decision.
 *
 * @param config what the cluster runs
 * @param directives what operators want
 * @param nodes what is known of each node, by name
 * @param now when that is
 * @param restless the resources that have reached the limit of moves
 */
public record SchedulerInput(
    ConfigDocument config,
    DirectivesDocument directives,
    SortedMap<String, NodeFacts> nodes,
    Instant now,
    Set<String> restless) {
  public SchedulerInput {
    nodes = ImmutableSortedMap.copyOfSorted(nodes);
    restless = ImmutableSortedSet.copyOf(restless);
  }

  /** Creates one in which nothing is restless. */
  public SchedulerInput(
      ConfigDocument config,
      DirectivesDocument directives,
      SortedMap<String, NodeFacts> nodes,
      Instant now) {
    this(config, directives, nodes, now, Set.of());
  }

  /** Returns the cluster information base for this input. */
  public Cib cib() {
    return CibAssembly.assemble(EffectiveResources.of(config, directives, now), nodes, now)
        .withRestless(restless);
  }

  /** Returns a copy with another time, to compare two inputs without their times. */
  public SchedulerInput at(Instant time) {
    return new SchedulerInput(config, directives, nodes, time, restless);
  }
}
