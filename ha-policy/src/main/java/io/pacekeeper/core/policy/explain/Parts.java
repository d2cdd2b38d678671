package io.pacekeeper.core.policy.explain;

import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a resource that are placed one by one: the instances of a clone, or the resource
 * itself. A group is placed with its first member.
 *
 * @param whole the clone whose instances they are; null: they are none
 * @param leads the primitive of each that has its place
 */
record Parts(@Nullable WorkingClone whole, List<WorkingPrimitive> leads) {

  static Parts of(WorkingResource resource) {
    List<WorkingPrimitive> leads = new ArrayList<>();
    if (resource instanceof WorkingClone clone) {
      clone.children().forEach(instance -> addLead(instance, leads));
      return new Parts(clone, leads);
    }
    addLead(resource, leads);
    return new Parts(null, leads);
  }

  private static void addLead(WorkingResource instance, List<WorkingPrimitive> leads) {
    if (instance instanceof WorkingPrimitive primitive) {
      leads.add(primitive);
    } else if (instance instanceof WorkingGroup group && !group.children().isEmpty()) {
      leads.add(group.children().get(0));
    }
  }

  /** Returns the parts that are placed on a node. */
  List<WorkingPrimitive> on(WorkingNode node) {
    return leads.stream().filter(lead -> lead.assigned() == node).toList();
  }

  /** Returns the parts that are placed on any node. */
  List<WorkingPrimitive> placed() {
    return leads.stream().filter(lead -> lead.assigned() != null).toList();
  }

  /** Returns the part that explains a node: one placed there, or else one without a node. */
  WorkingPrimitive forCase(WorkingNode node) {
    List<WorkingPrimitive> there = on(node);
    if (!there.isEmpty()) {
      return there.get(0);
    }
    for (WorkingPrimitive lead : leads) {
      if (lead.assigned() == null) {
        return lead;
      }
    }
    return leads.getLast();
  }

  /** Returns the clone instance that contains a primitive, or the primitive itself. */
  static WorkingResource instance(WorkingPrimitive lead) {
    WorkingResource parent = lead.parent();
    return parent instanceof WorkingGroup && parent.parent() != null ? parent : lead;
  }
}
