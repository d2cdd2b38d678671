package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells which resources have to wait until others have stopped: those that the others start after,
 * and the earlier members of their groups.
 */
final class StopOrder {
  private static final Comparator<ResourceDefinition> BY_POSITION =
      Comparator.comparingInt(StopOrder::position).thenComparing(ResourceDefinition::id);

  /** The resources and groups that start after a resource or group, by the name of that. */
  private final Map<String, Set<String>> later = new HashMap<>();

  /** The last member of each group that is to stop first. */
  private final Map<String, ResourceDefinition> last = new HashMap<>();

  /**
   * Creates the order.
   *
   * @param definitions all resources of the cluster
   * @param first the ids of the resources that the others wait for
   */
  StopOrder(Collection<ResourceDefinition> definitions, Set<String> first) {
    Set<String> units = new HashSet<>();
    for (ResourceDefinition definition : definitions) {
      if (first.contains(definition.id())) {
        units.add(unit(definition));
        GroupMembership group = definition.group();
        if (group != null) {
          last.merge(group.name(), definition, StopOrder::later);
        }
      }
    }
    for (ResourceDefinition definition : definitions) {
      if (units.contains(unit(definition))) {
        definition.constraints().orders().stream()
            .filter(StopOrder::isForStops)
            .forEach(order -> add(order.first(), unit(definition)));
      }
    }
  }

  /** Numbers these resources so that each has a higher rank than all that stop before it. */
  static Map<String, Integer> ranks(Collection<ResourceDefinition> definitions) {
    Map<String, Integer> ranks = new HashMap<>();
    List<ResourceDefinition> left = List.copyOf(definitions);
    for (int rank = 0; !left.isEmpty(); rank++) {
      Set<String> ids = new HashSet<>();
      for (ResourceDefinition definition : left) {
        ids.add(definition.id());
        ranks.put(definition.id(), rank);
      }
      List<ResourceDefinition> waiting =
          left.stream().filter(new StopOrder(definitions, ids)::waits).toList();
      // Resources that wait for each other share the last rank.
      left = waiting.size() == left.size() ? List.of() : waiting;
    }
    return ranks;
  }

  private void add(String first, String after) {
    later.computeIfAbsent(first, name -> new HashSet<>()).add(after);
  }

  private static boolean isForStops(OrderConstraint order) {
    return order.symmetrical() && order.kind() != OrderKind.SERIALIZE;
  }

  private static int position(ResourceDefinition definition) {
    GroupMembership group = definition.group();
    return group == null ? 0 : group.position();
  }

  private static ResourceDefinition later(ResourceDefinition one, ResourceDefinition other) {
    return BY_POSITION.compare(one, other) < 0 ? other : one;
  }

  /** Returns the name of the group, or of the resource if it is in none. */
  private static String unit(ResourceDefinition definition) {
    GroupMembership group = definition.group();
    return group == null ? definition.id() : group.name();
  }

  /** Returns whether a resource has to wait. */
  boolean waits(ResourceDefinition definition) {
    GroupMembership group = definition.group();
    ResourceDefinition lastMember = group == null ? null : last.get(group.name());
    return (lastMember != null && BY_POSITION.compare(definition, lastMember) < 0)
        || isBefore(later.get(definition.id()), definition)
        || (group != null && isBefore(later.get(group.name()), definition));
  }

  private static boolean isBefore(@Nullable Set<String> units, ResourceDefinition definition) {
    return units != null && units.stream().anyMatch(unit -> !unit.equals(unit(definition)));
  }
}
