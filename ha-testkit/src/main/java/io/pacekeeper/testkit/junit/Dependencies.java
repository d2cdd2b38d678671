package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds constraints that name a resource which no node in the test has ever declared. The cluster
 * ignores such constraints, so a test would pass despite a misspelt id. Thread-safe.
 */
final class Dependencies {
  private final Set<String> declared = new HashSet<>();

  /** The key is an id that a constraint names. The value is a resource with that constraint. */
  private final Map<String, String> named = new TreeMap<>();

  synchronized void add(ResourceDefinition resource) {
    declared.add(resource.id());
    GroupMembership group = resource.group();
    if (group != null) {
      declared.add(group.name());
    }
    ConstraintGraph.namedBy(resource).forEach(name -> named.putIfAbsent(name, resource.id()));
  }

  synchronized void addTurnedOff(String job) {
    declared.add(job);
  }

  /**
   * Describes the first constraint with an unknown id, if any. Call this method at the end of the
   * test, because a node that starts later may declare the resource.
   */
  synchronized Optional<String> problem() {
    return named.entrySet().stream()
        .filter(one -> !declared.contains(one.getKey()))
        .map(one ->
            "a constraint of %s names %s, which no node of this test has had, so the cluster has ignored it: correct the id, or give the nodes such a resource"
                .formatted(one.getValue(), one.getKey()))
        .findFirst();
  }
}
