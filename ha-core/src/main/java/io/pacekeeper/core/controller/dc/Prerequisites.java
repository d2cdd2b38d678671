package io.pacekeeper.core.controller.dc;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/**
 * What each resource needs: the first resources of its mandatory orders, and the member before it
 * in its group.
 */
final class Prerequisites {
  private final ListMultimap<String, String> needs = ArrayListMultimap.create();

  Prerequisites(SortedMap<String, ResourceDefinition> definitions) {
    Map<String, String> lastMembers = new HashMap<>();
    definitions.values().stream()
        .filter(definition -> definition.group() != null)
        .sorted(Comparator.comparingInt(member -> group(member).position()))
        .forEach(
            member -> {
              String before = lastMembers.put(group(member).name(), member.id());
              if (before != null) {
                needs.put(member.id(), before);
              }
            });
    for (ResourceDefinition definition : definitions.values()) {
      for (OrderConstraint order : definition.constraints().orders()) {
        if (order.kind() == OrderKind.MANDATORY) {
          needs.put(definition.id(), lastMembers.getOrDefault(order.first(), order.first()));
        }
      }
    }
  }

  private static GroupMembership group(ResourceDefinition member) {
    return Objects.requireNonNull(member.group());
  }

  /** Returns whether no resource needs another one. */
  boolean isEmpty() {
    return needs.isEmpty();
  }

  /** Returns the ids of the resources that a resource or instance needs directly. */
  List<String> of(String name) {
    return needs.get(InstanceName.resource(name));
  }

  /** Returns the ids of the resources that these need, directly or through others. */
  Set<String> ofAll(Collection<String> names) {
    Set<String> needed = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      of(open.remove()).stream().filter(needed::add).forEach(open::add);
    }
    return needed;
  }
}
