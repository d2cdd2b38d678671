package io.pacekeeper.core.release;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Merges the releases that the nodes declare into one set of services and properties for each
 * application. Nodes may declare different services: for example, web nodes and a worker node. The
 * merge has three steps:
 *
 * <ol>
 *   <li>The releases of the nodes that are up are taken whole, in the order of their rank. A
 *       release is skipped if it contradicts one that was already taken. It is no contradiction to
 *       append a service that is already in force to a group.
 *   <li>The services that only a skipped release declares are added, if they are already in force
 *       or are not tied to a chosen service. For example, an upgraded worker keeps its service
 *       while its release is skipped because the web nodes have not been upgraded yet.
 *   <li>The services in force that only offline nodes declare are added. If a chosen release
 *       declares the group of such a service differently, no node may run that service.
 * </ol>
 *
 * <p>The properties of a release stay in force while all its nodes are down. They are dropped if a
 * running node declares one of the release's services, because that node counts as a replacement.
 */
final class ReleaseChoice {
  final Selection chosen = new Selection();

  /** The chosen services that no node may run, because they are not as their code declares. */
  final Set<String> withheld = new HashSet<>();

  private final ConfigDocument config;
  private final Selection inForce;
  private final Candidates candidates;

  ReleaseChoice(ConfigDocument config, Selection inForce, Candidates candidates) {
    this.config = config;
    this.inForce = inForce;
    this.candidates = candidates;
    List<Release> waiting = new ArrayList<>();
    for (Release release : candidates.running) {
      if (chosen.contradicts(release, inForce::has)) {
        waiting.add(release);
      } else {
        chosen.add(release);
      }
    }
    // What is in force comes first, so that two waiting releases do not take turns.
    waiting.forEach(one -> addParts(one, service -> service.equals(inForce.service(service.id()))));
    waiting.forEach(one -> addParts(one, service -> true));
    waiting.forEach(this::keepProperties);
    Map<String, Set<String>> disputed = new HashMap<>();
    config
        .applications()
        .forEach((name, all) -> disputed.put(name, chosen.disputedGroups(new Release(name, all))));
    for (Release release : candidates.down) {
      keepServices(release, disputed.getOrDefault(release.application(), Set.of()));
      if (release.version() == candidates.version(release.application()) && isMissed(release)) {
        keepProperties(release);
      }
    }
  }

  private void addParts(Release release, Predicate<ResourceDefinition> isTaken) {
    Set<String> disputed = chosen.disputedGroups(release);
    // Nobody misses a member that the nodes which may run its group have replaced.
    Set<String> replaced = candidates.onlyIdle.contains(release) ? disputed : Set.of();
    for (List<ResourceDefinition> tied : release.tiedSets()) {
      List<ResourceDefinition> own =
          tied.stream().filter(one -> !chosen.has(one.id()) && !isIn(one, replaced)).toList();
      boolean goesOn = own.stream().anyMatch(one -> inForce.has(one.id()));
      if (own.stream().allMatch(isTaken)
          && (goesOn || chosen.isIndependent(release.application(), tied))) {
        own.forEach(service -> add(release, service, disputed));
      }
    }
  }

  private void keepServices(Release release, Set<String> disputed) {
    Application before = config.applications().get(release.application());
    if (before == null) {
      return;
    }
    // A higher version has dropped them. Any other that is missing, an administrator has forgotten.
    boolean rolledBack =
        release.version() < before.version()
            && release.version() == candidates.version(release.application());
    Set<String> apart = rolledBack ? chosen.disputedGroups(release) : disputed;
    for (String id : release.services().keySet()) {
      ResourceDefinition service = (rolledBack ? release.services() : before.resources()).get(id);
      if (service != null && !chosen.has(id)) {
        add(release, service, apart);
        if (before.withheld().contains(id)
            || release.version() > candidates.version(release.application())) {
          withheld.add(id);
        }
      }
    }
  }

  private void add(Release release, ResourceDefinition service, Set<String> disputed) {
    if (chosen.hidesGroup(release, service.id())) {
      return;
    }
    if (isIn(service, disputed)) {
      chosen.add(release.application(), DefinitionChanges.withGroup(service, null));
      withheld.add(service.id());
    } else {
      chosen.add(release.application(), service);
    }
  }

  private static boolean isIn(ResourceDefinition service, Set<String> groups) {
    GroupMembership group = service.group();
    return group != null && groups.contains(group.name());
  }

  /** Returns whether no running node stands in for those of a release. */
  private boolean isMissed(Release release) {
    return candidates.running.stream()
        .noneMatch(
            one -> release.services().keySet().stream().anyMatch(one.services()::containsKey));
  }

  private void keepProperties(Release release) {
    Map<String, String> next = chosen.properties(release.application());
    inForce
        .properties(release.application())
        .forEach((name, value) -> {
          if (release.properties().containsKey(name)) {
            next.putIfAbsent(name, value);
          }
        });
  }
}
