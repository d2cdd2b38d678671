package io.pacekeeper.core.scheduler.engine;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Gives an instance that was stopped for a restart the stickiness that it had on its node, so that
 * it starts there again. This is not done with a location constraint, because that would also
 * attract the resources that the instance is colocated with, such as a primary.
 */
final class KeptStickiness {
  private final DecisionIndex decisionIndex;

  /** The nodes on which each instance was stopped for a restart, by the instance's name. */
  private final ListMultimap<String, String> homes = ArrayListMultimap.create();

  KeptStickiness(DecisionIndex decisionIndex) {
    this.decisionIndex = decisionIndex;
    for (var node : decisionIndex.nodes) {
      for (String name : node.restarting()) {
        ResourceDefinition one = decisionIndex.cib.resources().get(InstanceName.resource(name));
        if (one != null && node.resource(name).phase() == Phase.STOPPED) {
          homes.put(name, node.name());
        }
      }
    }
  }

  /** Returns whether the uncloned resource with index {@code r} was stopped for a restart. */
  boolean concerns(int r) {
    return homes.containsKey(decisionIndex.resources.get(r).id());
  }

  void applyTo(WorkingSet working) {
    if (!homes.isEmpty()) {
      Map<String, WorkingNode> nodes = new HashMap<>();
      working.nodes().forEach(node -> nodes.put(node.name(), node));
      working.resources().forEach(resource -> apply(resource, nodes));
    }
  }

  private void apply(WorkingResource resource, Map<String, WorkingNode> nodes) {
    resource.children().forEach(child -> apply(child, nodes));
    if (!(resource instanceof WorkingPrimitive primitive) || !primitive.runningOn().isEmpty()) {
      return;
    }
    // In a group, give the stickiness to the first member, which decides the group's node. In a
    // clone whose instances have no numbers, give it to every stopped instance, because they are
    // interchangeable.
    WorkingPrimitive lead =
        primitive.parent() instanceof WorkingGroup group ? group.children().get(0) : primitive;
    int r = decisionIndex.ofEngine(primitive.definition().id());
    for (String home : homes.get(decisionIndex.reportName(r, primitive.id()))) {
      WorkingNode node = Objects.requireNonNull(nodes.get(home));
      if (lead.runningOn().isEmpty() || lead.runningOn().contains(node)) {
        lead.keepStickiness(node, primitive.stickiness());
      }
    }
  }
}
