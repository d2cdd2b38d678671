package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;

/**
 * A simulated cluster on which a rebalance tries its moves. Each trial uses only a part of the
 * cluster: a {@link Cib} with a subset of the resources.
 */
interface MoveTrials {
  /**
   * Returns the part of the cluster that is needed to compute the scores of resource {@code id}.
   */
  Cib toScore(String id);

  /** Returns the part of the cluster that a move of resource {@code id} can affect. */
  Cib toMove(String id);

  /** Returns the placement scores in a part of the cluster, by resource id and node name. */
  ToIntBiFunction<String, String> scores(Cib part);

  SchedulingResult decide(Cib part);

  /** Accepts a move, so that later trials start from {@code part}, the state after the move. */
  void keep(Cib part);

  /**
   * Returns the placement scores by resource id and node name. The scores ignore capacities,
   * because the later trial of the move shows whether the resource fits.
   */
  static ToIntBiFunction<String, String> scores(
      Cib cib, Instant now, Consumer<WorkingSet> preparation) {
    DecisionIndex index = DecisionIndex.of(withoutCapacities(cib));
    ReportedResources reported = ReportedResources.of(index, now);
    Decision decision =
        Decision.withScores(index, NodeStatus.of(index, reported), reported, now, preparation);
    return (id, node) -> decision.score(index.resource(id), index.node(node));
  }

  static Cib withoutCapacities(Cib cib) {
    return cib.withOptions(ClusterProperty.of("placement-strategy").unset(cib.options()));
  }
}
