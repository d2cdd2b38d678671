package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Supposes that steps succeed, for the scheduler's own trials. Unlike {@code PlayedCib}, it counts
 * every unknown instance as started, and neither fences a node nor ends a release.
 */
public final class SupposedSteps {
  private static final List<Operation> IN_ORDER =
      List.of(Operation.DEMOTE, Operation.STOP, Operation.START, Operation.PROMOTE);

  private SupposedSteps() {}

  /** Returns the cluster after these steps and everything that is under way. */
  public static Cib after(Cib cib, Collection<Step> steps, DecisionIndex decisionIndex) {
    Map<String, List<Step>> byNode =
        steps.stream()
            .sorted(Comparator.comparingInt(step -> IN_ORDER.indexOf(step.operation())))
            .collect(Collectors.groupingBy(step -> decisionIndex.nodeName(step.node())));
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) -> after(node, byNode.getOrDefault(name, List.of())));
    return cib.withNodes(nodes);
  }

  private static ResourceState settled(ResourceState state) {
    Stage stage =
        switch (state.promotion().stage()) {
          case PROMOTING, UNKNOWN, PROMOTED -> Stage.PROMOTED;
          case DEMOTING, UNPROMOTED -> Stage.UNPROMOTED;
        };
    Phase phase =
        switch (state.phase()) {
          case STARTING, UNKNOWN -> Phase.STARTED;
          case STOPPING -> Phase.STOPPED;
          default -> state.phase();
        };
    return state.with(phase).with(state.promotion().with(stage));
  }

  private static NodeState after(NodeState node, List<Step> steps) {
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    states.replaceAll((name, state) -> settled(state));
    for (Step step : steps) {
      states.put(
          step.name(),
          states.getOrDefault(step.name(), ResourceState.STOPPED).after(step.operation()));
    }
    return node.withResources(states);
  }
}
