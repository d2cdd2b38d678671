package io.pacekeeper.core.protocol;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Resolves a name that may be that of a group. If a resource has it, too, it means the resource.
 */
public final class GroupName {
  private GroupName() {}

  /** Returns the members of a group in the order of their starts, and any other name as it is. */
  public static List<String> members(String name, Map<String, ResourceDefinition> resources) {
    if (resources.containsKey(name)) {
      return List.of(name);
    }
    Multimap<Integer, String> members = TreeMultimap.create();
    resources.forEach((id, one) -> {
      GroupMembership group = one.group();
      if (group != null && group.name().equals(name)) {
        members.put(group.position(), id);
      }
    });
    return members.isEmpty() ? List.of(name) : List.copyOf(members.values());
  }

  /** Returns the last of those. A group is active where its last member is. */
  public static String last(String name, Map<String, ResourceDefinition> resources) {
    return Iterables.getLast(members(name, resources));
  }

  /** Returns {@link #last} of each group, in one pass. */
  public static Map<String, String> lastMembers(Map<String, ResourceDefinition> resources) {
    Map<String, Map<String, ResourceDefinition>> groups = new HashMap<>();
    resources.forEach((id, one) -> {
      GroupMembership group = one.group();
      if (group != null && !resources.containsKey(group.name())) {
        groups.computeIfAbsent(group.name(), name -> new HashMap<>()).put(id, one);
      }
    });
    return Map.copyOf(Maps.transformEntries(groups, GroupName::last));
  }
}
