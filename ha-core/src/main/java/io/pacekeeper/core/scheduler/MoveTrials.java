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

/** The cluster on which a rebalance tries its moves, one part at a time. */
interface MoveTrials {
  /** Returns a part that has all that the scores of a resource depend on. */
  Cib toScore(String id);

  /** Returns a part that has all that a move of a resource can affect. */
  Cib toMove(String id);

  /** Returns the scores in a part, by resource and node. */
  ToIntBiFunction<String, String> scores(Cib part);

  SchedulingResult decide(Cib part);

  /** Accepts the state of a part after a move. */
  void keep(Cib part);

  /** Returns scores that ignore capacities: trying the move shows whether a resource fits. */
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
