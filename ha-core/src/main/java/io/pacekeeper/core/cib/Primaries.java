package io.pacekeeper.core.cib;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the promotable services that use the cluster's default handling of failures.
 *
 * <p>See {@code docs/design/failures.md#limiting-the-damage-of-a-shared-fault}.
 */
public final class Primaries {
  private Primaries() {}

  /** Returns whether a service has at most one copy on each node, and no rules of its own. */
  public static boolean hasDefaultRules(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    return cloning != null
        && cloning.promotion() != null
        && !cloning.globallyUnique()
        && FailureTimeout.isLeftToCluster(definition);
  }

  /**
   * Returns the services whose primary must run on the same node as {@code resource}, and the
   * members of their groups. Considers only the services that use the cluster's {@linkplain
   * #hasDefaultRules default handling of failures}.
   */
  public static Set<String> movedBy(String resource, Cib cib) {
    Set<String> moved = new TreeSet<>();
    for (ResourceDefinition definition : cib.resources().values()) {
      if (hasDefaultRules(definition)
          && cib.graph().neededOnItsNode(definition.id()).contains(resource)) {
        moved.addAll(cib.graph().groups().around(definition.id()));
      }
    }
    return moved;
  }

  /** Returns these services, and the resources that their primaries need on their own nodes. */
  public static Set<String> withTheirNeeds(
      Map<String, ResourceDefinition> definitions, ConstraintGraph graph) {
    Set<String> all = new HashSet<>();
    for (ResourceDefinition definition : definitions.values()) {
      if (hasDefaultRules(definition)) {
        all.addAll(graph.neededOnItsNode(definition.id()));
      }
    }
    return all;
  }
}
