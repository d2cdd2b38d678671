package io.pacekeeper.core.release;

import com.google.common.collect.Maps;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Groups;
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

  /** Returns the members of each group, in their order. */
  Map<String, List<ResourceDefinition>> groups() {
    return Maps.transformValues(
        new Groups(services()).all(), ids -> ids.stream().map(services()::get).toList());
  }

  /** Returns the resources of all applications. Of two with one id, the first counts. */
  static Map<String, ResourceDefinition> definitions(Map<String, Application> all) {
    Map<String, ResourceDefinition> definitions = new HashMap<>();
    all.values().forEach(one -> one.resources().forEach(definitions::putIfAbsent));
    return definitions;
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
    List<String> names = ConstraintGraph.namedBy(service);
    GroupMembership group = service.group();
    if (group != null) {
      names.add(group.name());
    }
    return names;
  }
}
