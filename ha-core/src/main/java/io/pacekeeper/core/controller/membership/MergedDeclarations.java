package io.pacekeeper.core.controller.membership;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.cib.Agreement;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.protocol.FeatureSet;
import java.util.List;
import java.util.Set;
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
  private static final int MAX_NAMES = 10;

  /**
   * Merges declarations into the configuration. A higher version of an application replaces its
   * declarations; the same version only adds new ones; a lower version changes nothing.
   */
  static MergedDeclarations of(ConfigDocument config, DeclaredDocument declared, ChangeNote note) {
    Application ours = declared.declarations();
    Application own = config.applications().get(declared.application());
    if (config.featureSet() < FeatureSet.UNATTENDED
        || (own != null && ours.version() < own.version())) {
      return merge(config, declared, note);
    }
    // Under the name of another application, too, only a higher version renumbers a clone.
    SortedMap<String, Application> applications = new TreeMap<>(config.applications());
    Set<String> refused = new TreeSet<>();
    for (ResourceDefinition definition : ours.resources().values()) {
      String rival = Agreement.rival(config, declared.application(), definition);
      Application theirs = rival == null ? null : applications.get(rival);
      if (rival != null && theirs != null && theirs.version() < ours.version()) {
        applications.put(rival, theirs.without(Set.of(definition.id())));
      } else if (theirs != null) {
        refused.add(definition.id());
      }
    }
    MergedDeclarations merged =
        merge(
            config.withApplications(applications),
            new DeclaredDocument(declared.application(), ours.without(refused)),
            note);
    return refused.isEmpty()
        ? merged
        : new MergedDeclarations(
            merged.config(),
            "this node declares other numbered instances of %s than another application: that declaration is used; only a higher version changes it"
                .formatted(list(refused)));
  }

  private static MergedDeclarations merge(
      ConfigDocument config, DeclaredDocument declared, ChangeNote note) {
    String name = declared.application();
    Application ours = declared.declarations();
    Application existing = config.applications().get(name);
    if (existing == null || ours.version() > existing.version()) {
      return new MergedDeclarations(
          existing == null && ours.isEmpty() ? null : with(config, name, ours, note), null);
    }
    if (ours.version() < existing.version()) {
      return new MergedDeclarations(null, behind(config, declared, existing));
    }
    TreeSet<String> different = new TreeSet<>();
    SortedMap<String, ResourceDefinition> resources =
        merged(existing.resources(), ours.resources(), "", different);
    SortedMap<String, FencingDeviceDefinition> devices =
        merged(
            existing.fencing().devices(), ours.fencing().devices(), "fencing device ", different);
    SortedMap<String, FencingTopology> topologies =
        merged(existing.topologies(), ours.topologies(), "fencing topology of ", different);
    Application merged =
        new Application(
            ours.version(),
            resources,
            new FencingDefinition(devices, List.copyOf(topologies.values())),
            merged(existing.properties(), ours.properties(), "cluster property ", different));
    return new MergedDeclarations(
        grows(existing, merged) ? with(config, name, merged, note) : null,
        different.isEmpty() ? null : differs(config, declared, existing, different));
  }

  private static String behind(
      ConfigDocument config, DeclaredDocument declared, Application inForce) {
    Set<String> missing =
        Sets.difference(declared.declarations().resources().keySet(), inForce.resources().keySet());
    return "this node declares version %s of application %s, the cluster runs version %s%s: upgrade this node, or %s"
        .formatted(
            declared.declarations().version(),
            declared.application(),
            inForce.version(),
            missing.isEmpty() ? "" : ", which does not have " + list(missing),
            config.featureSet() < FeatureSet.UNATTENDED
                ? "give its release a higher version"
                : "roll back the others and delete those that are down for good");
  }

  private static String differs(
      ConfigDocument config,
      DeclaredDocument declared,
      Application inForce,
      Set<String> different) {
    Set<String> renumbered = new TreeSet<>();
    for (String id : different) {
      ResourceDefinition before = inForce.resources().get(id);
      ResourceDefinition after = declared.declarations().resources().get(id);
      if (before != null && after != null && Agreement.renumbers(before, after)) {
        renumbered.add(id);
      }
    }
    String remedy =
        config.featureSet() < FeatureSet.UNATTENDED
            ? "; raise the version to replace it"
            : renumbered.isEmpty()
                ? " until all nodes declare the same, also those that are down"
                : "; only a higher version changes the numbered instances of " + list(renumbered);
    return "this node declares %s differently from version %s of application %s in the cluster: the cluster's declaration is used%s"
        .formatted(list(different), inForce.version(), declared.application(), remedy);
  }

  /** The notice is in the member document, which has to stay small. */
  private static String list(Set<String> names) {
    return String.join(", ", Iterables.limit(names, MAX_NAMES))
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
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
