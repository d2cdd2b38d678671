package io.pacekeeper.core.release;

import com.google.common.collect.Maps;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The declarations of some nodes of one application. */
record Release(String application, Application declared) {
  long version() {
    return declared.version();
  }

  Map<String, ResourceDefinition> services() {
    return declared.resources();
  }

  /** Returns the cluster properties, without those that {@link FencingChoice} decides about. */
  Map<String, String> properties() {
    return Maps.filterKeys(declared.properties(), name -> !FencingChoice.decides(name));
  }

  /** Returns the members of each group. */
  Map<String, List<ResourceDefinition>> groups() {
    Map<String, List<ResourceDefinition>> groups = new HashMap<>();
    for (ResourceDefinition service : services().values()) {
      GroupMembership group = service.group();
      if (group != null) {
        groups.computeIfAbsent(group.name(), name -> new ArrayList<>()).add(service);
      }
    }
    return groups;
  }

  /** Returns the services in sets that no group, order or colocation ties to each other. */
  List<List<ResourceDefinition>> tiedSets() {
    Ties ties = new Ties();
    ties.add(this, name -> true);
    List<List<ResourceDefinition>> sets = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String id : services().keySet()) {
      if (!seen.contains(id)) {
        Set<String> names = ties.from(Set.of(id));
        seen.addAll(names);
        sets.add(names.stream().filter(services()::containsKey).map(services()::get).toList());
      }
    }
    return sets;
  }

  /** Returns the group of a service, and the services and groups that its constraints name. */
  static List<String> namedBy(ResourceDefinition service) {
    List<String> names = needs(service);
    GroupMembership group = service.group();
    if (group != null) {
      names.add(group.name());
    }
    return names;
  }

  /** Returns the services and groups that the constraints of a service name. */
  static List<String> needs(ResourceDefinition service) {
    List<String> names = new ArrayList<>();
    service.constraints().orders().forEach(order -> names.add(order.first()));
    service.constraints().colocations().forEach(colocation -> names.add(colocation.with()));
    return names;
  }
}
