package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.agents.ResourceDefaults;
import io.pacekeeper.cli.resource.ResourceEdit;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ConfigChecks;
import io.pacekeeper.core.admin.MoveConstraints;
import io.pacekeeper.core.admin.SetProperties;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies a file to a configuration, which is checked as a whole before it is written. */
final class ConfigChange {
  private ConfigChange() {}

  /**
   * Returns the configuration that the file describes. Settings that did not change are not checked
   * again, because their resource or node may be gone.
   *
   * @throws HaException for the first invalid setting
   */
  static ConfigDocument of(ClusterClient client, ConfigDocument before, ConfigFile wanted) {
    ClusterView view = client.view();
    SortedMap<String, String> properties = new TreeMap<>(wanted.properties());
    DeclaredProperties.ofAdministrators(before)
        .keySet()
        .forEach(name -> properties.putIfAbsent(name, ""));
    ConfigDocument withProperties = SetProperties.changed(before, properties);
    GroupSettings groups = GroupSettings.of(before);
    wanted
        .resources()
        .forEach((resource, overrides) -> {
          if (resource.equals(ConfigDocument.ADMINISTRATOR)) {
            ResourceDefaults.check(overrides);
          } else if (!overrides.equals(before.overrides().get(resource))) {
            requirePossible(view, groups, resource, overrides);
          }
        });
    Set<String> ids = new HashSet<>();
    MoveConstraints.directives(view).locations().forEach(location -> ids.add(location.id()));
    for (ResourceLocation constraint : wanted.constraints()) {
      if (!ids.add(constraint.id())) {
        throw new HaException("duplicate constraint id " + constraint.id());
      }
      if (!before.constraints().contains(constraint)) {
        ClusterLookup.resource(view, groups.first(constraint.resource()));
        String node = constraint.location().node();
        if (node != null) {
          ClusterLookup.requireNode(view, node);
        }
      }
    }
    if (ids.size() > ConstraintCommand.MAX_CONSTRAINTS) {
      throw new HaException(
          "there can be at most " + ConstraintCommand.MAX_CONSTRAINTS + " constraints");
    }
    return ConfigChecks.options(
        client.documents(),
        withProperties.withOverrides(wanted.resources()).withConstraints(wanted.constraints()));
  }

  private static void requirePossible(
      ClusterView view, GroupSettings groups, String name, SortedMap<String, String> overrides) {
    List<String> members = groups.members(name);
    for (String id : members.isEmpty() ? List.of(name) : members) {
      ResourceEdit.requirePossible(
          ClusterLookup.resource(view, id), groups.share(overrides, name, id));
    }
  }
}
