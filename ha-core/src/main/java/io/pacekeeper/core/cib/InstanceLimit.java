package io.pacekeeper.core.cib;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Limits how many numbered instances a cluster has. Each takes a place in every decision and in
 * reports, so that a few digits too many would keep the DC busy for longer than its lease.
 */
public final class InstanceLimit {
  /** The most numbered instances of all resources together. */
  public static final int MAX_INSTANCES = 10_000;

  private InstanceLimit() {}

  /** Returns how many instances each numbered resource is to have, whatever the limit. */
  public static Map<String, Integer> wanted(ConfigDocument config) {
    GroupSettings groups = GroupSettings.of(config);
    List<Problem> ignored = new ArrayList<>();
    Map<String, ResourceDefinition> numbered = new TreeMap<>();
    for (Application application : config.applications().values()) {
      Maps.filterValues(application.resources(), ResourceDefinition::isGloballyUnique)
          .forEach(numbered::putIfAbsent);
    }
    numbered.replaceAll((id, one) -> Overrides.apply(one, groups.overrides(id), ignored));
    ClonedGroups.unify(numbered, ignored);
    return Maps.transformValues(numbered, InstanceLimit::instances);
  }

  /**
   * Gives clones that have too many instances fewer, and adds a warning for each. The largest ones
   * lose theirs first, so that a mistake in one declaration does not stop what others run.
   */
  static void apply(SortedMap<String, ResourceDefinition> definitions, List<Problem> warnings) {
    // The members of a group must keep the same number.
    SortedMap<String, List<ResourceDefinition>> units = new TreeMap<>();
    for (ResourceDefinition definition : definitions.values()) {
      if (definition.isGloballyUnique()) {
        GroupMembership group = definition.group();
        units
            .computeIfAbsent(
                group == null ? definition.id() : "group " + group.name(),
                name -> new ArrayList<>())
            .add(definition);
      }
    }
    List<List<ResourceDefinition>> clones = new ArrayList<>(units.values());
    clones.sort(Comparator.comparingLong(InstanceLimit::total));
    int left = MAX_INSTANCES;
    for (int i = 0; i < clones.size(); i++) {
      List<ResourceDefinition> members = clones.get(i);
      int most =
          total(members) <= left ? left : Math.max(1, left / (clones.size() - i) / members.size());
      for (ResourceDefinition clone : members) {
        if (instances(clone) > most) {
          warnings.add(
              Problem.of(
                  "resource %s is to have %s instances, but a cluster has at most %s numbered ones, so it gets %s"
                      .formatted(clone.id(), instances(clone), MAX_INSTANCES, most),
                  "lower its clone-max"));
          EditedDefinition edited = new EditedDefinition(clone);
          edited.instances(instances -> instances.max = most);
          definitions.put(clone.id(), edited.build());
        }
        left -= Math.min(instances(clone), most);
      }
    }
  }

  private static long total(List<ResourceDefinition> members) {
    return members.stream().mapToLong(InstanceLimit::instances).sum();
  }

  private static int instances(ResourceDefinition clone) {
    ClonePolicy cloning = clone.cloning();
    return cloning == null ? 0 : cloning.max();
  }
}
