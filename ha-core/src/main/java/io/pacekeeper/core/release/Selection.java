package io.pacekeeper.core.release;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ConfigDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Services and properties that are in force together, and what contradicts them. */
final class Selection {
  private final Map<String, ResourceDefinition> byId = new HashMap<>();
  private final Map<String, SortedMap<String, ResourceDefinition>> services = new HashMap<>();
  private final Map<String, SortedMap<String, String>> properties = new HashMap<>();

  /** The ids of the members, by group and application. */
  private final Map<String, Map<String, Set<String>>> groups = new LinkedHashMap<>();

  /** The services and groups that the services of each application have or name. */
  private final SetMultimap<String, String> names = HashMultimap.create();

  private final List<Release> whole = new ArrayList<>();

  /** Returns what the applications of a configuration have in force. */
  static Selection of(ConfigDocument config) {
    Selection inForce = new Selection();
    config
        .applications()
        .forEach((name, application) -> {
          if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
            Release release = new Release(name, application);
            release.services().values().forEach(service -> inForce.add(name, service));
            inForce.properties(name).putAll(release.properties());
          }
        });
    return inForce;
  }

  @Nullable ResourceDefinition service(String id) {
    return byId.get(id);
  }

  boolean has(String id) {
    return byId.containsKey(id);
  }

  Map<String, ResourceDefinition> services() {
    return byId;
  }

  SortedMap<String, ResourceDefinition> services(String application) {
    return services.computeIfAbsent(application, name -> new TreeMap<>());
  }

  SortedMap<String, String> properties(String application) {
    return properties.computeIfAbsent(application, name -> new TreeMap<>());
  }

  boolean hasGroup(String name) {
    return groups.containsKey(name);
  }

  private boolean hasGroup(String name, String application) {
    return groups.getOrDefault(name, Map.of()).containsKey(application);
  }

  void add(Release release) {
    release.services().values().forEach(service -> add(release.application(), service));
    properties(release.application()).putAll(release.properties());
    whole.add(release);
  }

  void add(String application, ResourceDefinition service) {
    if (services(application).putIfAbsent(service.id(), service) == null) {
      byId.putIfAbsent(service.id(), service);
      names.put(application, service.id());
      names.putAll(application, Release.namedBy(service));
      GroupMembership group = service.group();
      if (group != null) {
        groups
            .computeIfAbsent(group.name(), name -> new LinkedHashMap<>())
            .computeIfAbsent(application, name -> new HashSet<>())
            .add(service.id());
      }
    }
  }

  /** Returns whether a release declares a service, a group's members or a property differently. */
  boolean contradicts(Release release) {
    return contradicts(release, id -> false);
  }

  /** Returns the same, where a release may append these members to groups. */
  boolean contradicts(Release release, Predicate<String> mayJoin) {
    return differ(byId, release.services())
        || differ(properties(release.application()), release.properties())
        || !disputedGroups(release, mayJoin).isEmpty()
        || release.services().keySet().stream().anyMatch(id -> hidesGroup(release, id))
        || whole.stream().anyMatch(other -> differOnlyInProperties(other, release));
  }

  private static <T> boolean differ(Map<String, T> known, Map<String, T> others) {
    return others.entrySet().stream()
        .anyMatch(one -> !known.getOrDefault(one.getKey(), one.getValue()).equals(one.getValue()));
  }

  /** Only a node with other services can leave a property to the others. */
  private static boolean differOnlyInProperties(Release one, Release other) {
    return !one.services().isEmpty()
        && !one.properties().equals(other.properties())
        && one.services().keySet().equals(other.services().keySet());
  }

  /** Returns whether a service of a release has the name of a group that the release lacks. */
  boolean hidesGroup(Release release, String id) {
    return hasGroup(id, release.application()) && !release.groups().containsKey(id);
  }

  /** Returns the groups to which a release gives other members, or which are services here. */
  Set<String> disputedGroups(Release release) {
    return disputedGroups(release, id -> false);
  }

  private Set<String> disputedGroups(Release release, Predicate<String> mayJoin) {
    Set<String> disputed = new HashSet<>();
    release
        .groups()
        .forEach((name, members) -> {
          Set<String> ids = new HashSet<>();
          members.forEach(member -> ids.add(member.id()));
          if (services(release.application()).containsKey(name)
              && !release.services().containsKey(name)) {
            disputed.add(name);
          }
          groups
              .getOrDefault(name, Map.of())
              .forEach((application, others) -> {
                boolean apart = !application.equals(release.application());
                boolean same = ids.equals(others) || onlyAppends(members, others, mayJoin);
                if (!same && !(apart && canJoin(members, ids, others))) {
                  disputed.add(name);
                }
              });
        });
    return disputed;
  }

  /** Members at the end of a plain group keep none of the others from a node. */
  private static boolean onlyAppends(
      List<ResourceDefinition> members, Set<String> others, Predicate<String> mayJoin) {
    List<String> ids = members.stream().map(ResourceDefinition::id).toList();
    return ids.size() > others.size()
        && others.containsAll(ids.subList(0, others.size()))
        && ids.stream().skip(others.size()).allMatch(mayJoin)
        && members.stream().allMatch(one -> one.cloning() == null);
  }

  /** Two applications can share a group, unless it would need the Java code of both. */
  private boolean canJoin(List<ResourceDefinition> members, Set<String> ids, Set<String> others) {
    return Collections.disjoint(ids, others)
        && (areExternal(members) || areExternal(others.stream().map(byId::get).toList()));
  }

  private static boolean areExternal(List<ResourceDefinition> members) {
    return members.stream().allMatch(member -> member.agent() != null);
  }

  /** Returns whether services are new, and tied to none that their application has here. */
  boolean isIndependent(String application, Collection<ResourceDefinition> tied) {
    Set<String> known = names.get(application);
    for (ResourceDefinition service : tied) {
      GroupMembership group = service.group();
      if (has(service.id())
          || known.contains(service.id())
          || (group != null && (known.contains(group.name()) || hasGroup(group.name())))
          || ConstraintGraph.namedBy(service).stream().anyMatch(name -> owns(application, name))) {
        return false;
      }
    }
    return true;
  }

  private boolean owns(String application, String name) {
    return services(application).containsKey(name) || hasGroup(name, application);
  }
}
