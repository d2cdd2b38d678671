package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The configuration after a node has declared its resources.
 *
 * @param config the configuration to write, or null if nothing is to be written
 * @param notice what the node is to be told, or null
 */
record MergedDeclarations(@Nullable ConfigDocument config, @Nullable String notice) {

  /**
   * Merges declarations into the configuration. A higher version of an application replaces its
   * declarations; the same version only adds new ones; a lower version changes nothing.
   */
  static MergedDeclarations of(
      ConfigDocument config,
      ApplicationVersion declaring,
      Collection<ResourceDefinition> declared,
      FencingDefinition fencing,
      ChangeNote note) {
    String application = declaring.name();
    long version = declaring.version();
    SortedMap<String, String> properties = declaring.properties();
    SortedMap<String, ResourceDefinition> ours = new TreeMap<>();
    declared.forEach(definition -> ours.put(definition.id(), definition));
    Application existing = config.applications().get(application);
    if (existing == null || version > existing.version()) {
      return ours.isEmpty() && fencing.isEmpty() && properties.isEmpty() && existing == null
          ? new MergedDeclarations(null, null)
          : new MergedDeclarations(
              with(config, application, new Application(version, ours, fencing, properties), note),
              null);
    }
    if (version < existing.version()) {
      return new MergedDeclarations(
          null,
          "this node declares version "
              + version
              + " of application "
              + application
              + ", the cluster runs version "
              + existing.version()
              + ": upgrade this node; until then it runs only the resources that it has code for");
    }
    TreeSet<String> different = new TreeSet<>();
    SortedMap<String, ResourceDefinition> resources =
        merged(existing.resources(), ours, "", different);
    SortedMap<String, FencingDeviceDefinition> devices =
        merged(existing.fencing().devices(), fencing.devices(), "fencing device ", different);
    SortedMap<String, FencingTopology> topologies =
        merged(byTarget(existing.fencing()), byTarget(fencing), "fencing topology of ", different);
    Application merged =
        new Application(
            version,
            resources,
            new FencingDefinition(devices, List.copyOf(topologies.values())),
            merged(existing.properties(), properties, "cluster property ", different));
    String notice =
        different.isEmpty()
            ? null
            : "this node declares "
                + String.join(", ", different)
                + " differently from version "
                + version
                + " of application "
                + application
                + " in the cluster: the cluster's declaration is used; raise the version to replace"
                + " it";
    return new MergedDeclarations(
        grows(existing, merged) ? with(config, application, merged, note) : null, notice);
  }

  /** Adds new declarations, and notes those that differ from existing ones. */
  private static <T> SortedMap<String, T> merged(
      SortedMap<String, T> there,
      SortedMap<String, T> ours,
      String kind,
      SortedSet<String> different) {
    SortedMap<String, T> merged = new TreeMap<>(there);
    ours.forEach(
        (id, definition) -> {
          T known = merged.putIfAbsent(id, definition);
          if (known != null && !known.equals(definition)) {
            different.add(kind + id);
          }
        });
    return merged;
  }

  private static SortedMap<String, FencingTopology> byTarget(FencingDefinition fencing) {
    SortedMap<String, FencingTopology> topologies = new TreeMap<>();
    for (FencingTopology topology : fencing.topologies()) {
      boolean one = topology.match() == FencingTopology.Match.NODE;
      topologies.put(one ? topology.target() : "nodes like " + topology.target(), topology);
    }
    return topologies;
  }

  private static boolean grows(Application existing, Application merged) {
    return merged.resources().size() > existing.resources().size()
        || merged.properties().size() > existing.properties().size()
        || merged.fencing().devices().size() > existing.fencing().devices().size()
        || merged.fencing().topologies().size() > existing.fencing().topologies().size();
  }

  private static ConfigDocument with(
      ConfigDocument config, String name, Application application, ChangeNote note) {
    SortedMap<String, Application> applications = new TreeMap<>(config.applications());
    applications.put(name, application);
    return DeclaredProperties.apply(config, applications).with(note);
  }
}
