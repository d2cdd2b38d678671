package io.pacekeeper.core.release;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ResourceKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the services that have to stop before a new release's declarations can take effect:
 *
 * <ul>
 *   <li>services that change their kind, such as from single to sharded;
 *   <li>services that are removed from a group while the group is in maintenance.
 * </ul>
 *
 * <p>No node may run these services until the change has taken effect. Services that a group or
 * constraint ties to them keep their former definitions until then. All other changes, including
 * the release's version and properties, apply at once, because a stop can take long.
 */
final class AwaitedStops {
  private final SortedMap<String, Application> inForce;
  private final SortedMap<String, Application> next;
  private final Map<String, ResourceDefinition> before;
  private final Map<String, ResourceDefinition> after;

  /** The services in force that must not run meanwhile. */
  private final Set<String> ending = new HashSet<>();

  private final Set<String> awaited = new HashSet<>();

  AwaitedStops(
      SortedMap<String, Application> inForce,
      SortedMap<String, Application> next,
      Set<String> active,
      Set<String> leftAlone) {
    this.inForce = inForce;
    this.next = next;
    this.before = Release.definitions(inForce);
    this.after = Release.definitions(next);
    next.values().forEach(one -> ending.addAll(one.withheld()));
    Map<String, ResourceKind> ranAs = KindsInForce.inGroups(before);
    Map<String, ResourceKind> runsAs = KindsInForce.inGroups(after);
    before.forEach((id, former) -> {
      ResourceDefinition service = after.get(id);
      GroupMembership group = former.group();
      if (service == null
          || !ResourceKind.of(former).equals(ResourceKind.of(service))
          || (!ending.contains(id) && !Objects.equals(ranAs.get(id), runsAs.get(id)))) {
        ending.add(id);
        if (service != null && active.contains(id)) {
          awaited.add(id);
        }
      } else if (ending.contains(id)
          && active.contains(id)
          && group != null
          && service.group() == null
          && leftAlone.contains(group.name())) {
        // Outside its group, the maintenance would not hold for it.
        awaited.add(id);
      }
    });
  }

  boolean isEmpty() {
    return awaited.isEmpty();
  }

  /** Returns the applications as they are to be until the stops are done. */
  SortedMap<String, Application> meanwhile() {
    Set<String> tied = tied();
    SortedMap<String, Application> all = new TreeMap<>(next);
    for (String name : applications()) {
      if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
        Application one = meanwhile(name, tied);
        if (!one.isEmpty() || (inForce.containsKey(name) && next.containsKey(name))) {
          all.put(name, one);
        } else {
          all.remove(name);
        }
      }
    }
    return all;
  }

  private Application meanwhile(String name, Set<String> tied) {
    Application former = orEmpty(inForce, name, next);
    Application chosen = orEmpty(next, name, inForce);
    SortedMap<String, ResourceDefinition> services =
        new TreeMap<>(chosen.without(tied).resources());
    Set<String> withheld =
        new HashSet<>(Sets.union(chosen.withheld(), Sets.intersection(ending, tied)));
    Set<String> groups = new Release(name, former).groups().keySet();
    Maps.filterKeys(former.resources(), tied::contains)
        .forEach((id, service) -> {
          services.put(id, service);
          if (former.withheld().contains(id)) {
            withheld.add(id);
          }
        });
    // New services are wanted already, so that the status misses them.
    Maps.filterKeys(chosen.resources(), tied::contains)
        .forEach((id, service) -> {
          if (!before.containsKey(id) && !groups.contains(id)) {
            services.put(id, DefinitionChanges.withGroup(service, null));
            withheld.add(id);
          }
        });
    return new Application(
        chosen.version(),
        services,
        chosen.fencing(),
        chosen.properties(),
        withheld,
        chosen.refused());
  }

  /** Returns what is tied to an awaited service within its application, before or afterwards. */
  private Set<String> tied() {
    Ties ties = new Ties();
    for (String name : applications()) {
      List<Release> both =
          List.of(
              new Release(name, orEmpty(inForce, name, next)),
              new Release(name, orEmpty(next, name, inForce)));
      Set<String> own = new HashSet<>();
      both.forEach(one -> own.addAll(Sets.union(one.services().keySet(), one.groups().keySet())));
      both.forEach(one -> ties.add(one, own::contains));
    }
    return ties.from(awaited);
  }

  private Set<String> applications() {
    return Sets.union(inForce.keySet(), next.keySet());
  }

  private static Application orEmpty(
      Map<String, Application> all, String name, Map<String, Application> others) {
    Application one = all.get(name);
    return one != null
        ? one
        : new Application(
            Objects.requireNonNull(others.get(name)).version(), ImmutableSortedMap.of());
  }
}
