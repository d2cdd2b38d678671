package io.pacekeeper.core.cib;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What follows from the declarations of all nodes. Of each application, the highest version that a
 * node has counts. A declaration is put in force when all nodes of that version that have it say
 * the same. While they differ, what is in force stays.
 *
 * @param applications the applications as they are to be, still with the undeclared resources
 * @param undeclared the resources that no node declares any more, by application
 */
public record Agreement(
    SortedMap<String, Application> applications, Map<String, Set<String>> undeclared) {

  /** Returns what follows from these declarations, which must be those of all known nodes. */
  public static Agreement of(ConfigDocument config, Collection<DeclaredDocument> declared) {
    SortedMap<String, Application> applications = new TreeMap<>(config.applications());
    Map<String, Set<String>> undeclared = new TreeMap<>();
    config
        .applications()
        .forEach(
            (name, inForce) -> {
              List<Application> all =
                  declared.stream()
                      .filter(one -> one.application().equals(name))
                      .map(DeclaredDocument::declarations)
                      .toList();
              long highest = all.stream().mapToLong(Application::version).max().orElse(0);
              if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
                // A node with a higher version replaces the declarations itself.
                if (highest <= inForce.version()) {
                  applications.put(
                      name,
                      new Release(inForce, all, highest, one -> rival(config, name, one) == null)
                          .agreed());
                }
                Set<String> ids = new TreeSet<>(inForce.resources().keySet());
                all.forEach(one -> ids.removeIf(one.resources().keySet()::contains));
                undeclared.put(name, ids);
              }
            });
    undeclared.forEach((name, ids) -> dropMoved(applications, undeclared, name));
    applications
        .entrySet()
        .removeIf(
            entry ->
                undeclared.containsKey(entry.getKey())
                    && entry.getValue().isEmpty()
                    && declared.stream()
                        .noneMatch(one -> one.application().equals(entry.getKey())));
    undeclared.values().removeIf(Set::isEmpty);
    return new Agreement(applications, undeclared);
  }

  /** Returns the resources that the constraints of declared ones name, also through a group. */
  public Set<String> needed() {
    Set<String> names = new HashSet<>();
    applications.forEach(
        (name, application) ->
            application
                .without(undeclared.getOrDefault(name, Set.of()))
                .resources()
                .values()
                .stream()
                .map(ResourceDefinition::constraints)
                .forEach(
                    constraints -> {
                      constraints.orders().forEach(order -> names.add(order.first()));
                      constraints.colocations().forEach(one -> names.add(one.with()));
                    }));
    for (Application application : applications.values()) {
      for (ResourceDefinition member : application.resources().values()) {
        if (member.group() != null && names.contains(member.group().name())) {
          names.add(member.id());
        }
      }
    }
    return names;
  }

  /** Takes out of an application what another one declares now. Those resources go on running. */
  private static void dropMoved(
      SortedMap<String, Application> applications,
      Map<String, Set<String>> undeclared,
      String name) {
    Application former = Objects.requireNonNull(applications.get(name));
    Set<String> ids = Objects.requireNonNull(undeclared.get(name));
    Set<String> moved = new TreeSet<>();
    for (String id : ids) {
      ResourceDefinition before = Objects.requireNonNull(former.resources().get(id));
      applications.forEach(
          (other, application) -> {
            ResourceDefinition now = application.resources().get(id);
            if (now != null
                && !undeclared.getOrDefault(other, Set.of()).contains(id)
                && !renumbers(before, now)) {
              moved.add(id);
            }
          });
    }
    ids.removeAll(moved);
    applications.put(name, former.without(moved));
  }

  /**
   * Returns whether a change gives the numbers of instances another meaning. Shard 3 of 32 and
   * shard 35 of 64 may work on the same data, so only a higher version may make such a change.
   */
  public static boolean renumbers(ResourceDefinition before, ResourceDefinition after) {
    boolean numbered = before.isGloballyUnique() || after.isGloballyUnique();
    // The members of a group take the number of their instances from the first one.
    return numbered
        && (numbers(before) != numbers(after) || !Objects.equals(before.group(), after.group()));
  }

  /** Returns another application that has this resource with other numbers, or null. */
  public static @Nullable String rival(
      ConfigDocument config, String application, ResourceDefinition definition) {
    for (Map.Entry<String, Application> other : config.applications().entrySet()) {
      ResourceDefinition theirs = other.getValue().resources().get(definition.id());
      if (theirs != null
          && !other.getKey().equals(application)
          && !other.getKey().equals(ConfigDocument.ADMINISTRATOR)
          && renumbers(theirs, definition)) {
        return other.getKey();
      }
    }
    return null;
  }

  private static int numbers(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    return cloning != null && cloning.globallyUnique() ? cloning.max() : -1;
  }

  /**
   * The declarations of one application: those in force, and those of its nodes.
   *
   * @param isFree whether the application may add a resource
   */
  private record Release(
      Application inForce,
      List<Application> all,
      long highest,
      Predicate<ResourceDefinition> isFree) {
    Application agreed() {
      SortedMap<String, ResourceDefinition> resources = new TreeMap<>(inForce.resources());
      unanimous(Application::resources)
          .forEach(
              (id, definition) -> {
                ResourceDefinition before = resources.get(id);
                if (before == null
                    ? isRolledBack() && isFree.test(definition)
                    : !renumbers(before, definition)) {
                  resources.put(id, definition);
                }
              });
      return new Application(
          all.isEmpty() ? inForce.version() : highest,
          resources,
          new FencingDefinition(agreed(one -> one.fencing().devices()), topologies()),
          agreed(Application::properties));
    }

    /** The first pattern that matches counts, so the order is part of what nodes agree on. */
    private List<FencingTopology> topologies() {
      SortedMap<String, FencingTopology> agreed = agreed(Application::topologies);
      List<Application> newest = all.stream().filter(one -> one.version() == highest).toList();
      boolean same = newest.stream().map(one -> one.fencing().topologies()).distinct().count() == 1;
      Application model = same ? newest.get(0) : inForce;
      return agreed.equals(model.topologies())
          ? model.fencing().topologies()
          : List.copyOf(agreed.values());
    }

    private boolean isRolledBack() {
      return highest < inForce.version();
    }

    /** Returns a part of the declarations that can be dropped at once, because it is not active. */
    private <T> SortedMap<String, T> agreed(Function<Application, SortedMap<String, T>> part) {
      SortedMap<String, T> agreed = new TreeMap<>(part.apply(inForce));
      agreed
          .keySet()
          .removeIf(id -> all.stream().noneMatch(one -> part.apply(one).containsKey(id)));
      agreed.putAll(
          Maps.filterKeys(unanimous(part), id -> isRolledBack() || agreed.containsKey(id)));
      return agreed;
    }

    /** Returns the declarations on which the nodes of the highest version do not differ. */
    private <T> Map<String, T> unanimous(Function<Application, SortedMap<String, T>> part) {
      Map<String, T> first = new HashMap<>();
      Set<String> disputed = new TreeSet<>();
      for (Application one : all) {
        if (one.version() == highest) {
          part.apply(one)
              .forEach(
                  (id, declaration) -> {
                    T other = first.putIfAbsent(id, declaration);
                    if (other != null && !other.equals(declaration)) {
                      disputed.add(id);
                    }
                  });
        }
      }
      disputed.forEach(first::remove);
      return first;
    }
  }
}
