package io.pacekeeper.core.release;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.ResourceKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What is to be in force, given what the nodes declare. {@link ReleaseChoice} says which
 * declarations win. But a service keeps its kind, and stays in the configuration, for as long as it
 * may be active: it is withheld from all nodes first, so that it stops.
 *
 * @param applications the applications as they are to be now
 * @param undeclared the services that were in force, and that no node declares any more
 * @param waits whether more follows when services have stopped, or their grace is over
 */
public record InForce(
    SortedMap<String, Application> applications, Set<String> undeclared, boolean waits) {

  /**
   * Returns what follows from the declarations of all known nodes.
   *
   * @param active the resources that may be active somewhere, orders under way included
   * @param overdue the undeclared services for whose return the cluster has waited long enough
   */
  public static InForce of(
      ConfigDocument config,
      Collection<Declaration> nodes,
      Set<String> active,
      Set<String> overdue) {
    Change change = new Change(config, nodes, active, overdue);
    InForce next = change.with(Set.of());
    Set<String> ending = change.ofAnotherKind(next);
    if (Collections.disjoint(ending, active)) {
      return next;
    }
    InForce meanwhile = change.with(ending);
    boolean harmless = Collections.disjoint(change.ofAnotherKind(meanwhile), active);
    SortedMap<String, Application> applications =
        new TreeMap<>(harmless ? meanwhile.applications() : config.applications());
    applications.replaceAll((name, one) -> one.withholding(Sets.union(one.withheld(), ending)));
    return new InForce(applications, next.undeclared(), true);
  }

  /** The way from one configuration to the next. */
  private static final class Change {
    private static final Application NOTHING = new Application(1, ImmutableSortedMap.of());

    private final ConfigDocument config;
    private final List<DeclaredDocument> documents;
    private final Set<String> active;
    private final Set<String> overdue;
    private final Selection inForce;
    private final Candidates candidates;

    Change(
        ConfigDocument config,
        Collection<Declaration> nodes,
        Set<String> active,
        Set<String> overdue) {
      this.config = config;
      this.documents = nodes.stream().map(Declaration::document).filter(Objects::nonNull).toList();
      this.active = active;
      this.overdue = overdue;
      this.inForce = Selection.of(config);
      this.candidates = new Candidates(config, inForce, nodes);
    }

    /** Returns the next applications, where those that have one of these services stay behind. */
    InForce with(Set<String> ending) {
      SortedMap<String, Release> held = new TreeMap<>();
      config
          .applications()
          .forEach(
              (name, one) -> {
                if (!Collections.disjoint(one.resources().keySet(), ending)) {
                  held.put(
                      name,
                      new Release(name, one.without(Sets.difference(one.withheld(), ending))));
                }
              });
      held.remove(ConfigDocument.ADMINISTRATOR);
      ReleaseChoice choice =
          new ReleaseChoice(config, inForce, candidates, new ArrayList<>(held.values()));
      Removals removals = new Removals(choice.chosen, documents, active, overdue);
      Set<String> names = new TreeSet<>(config.applications().keySet());
      documents.forEach(document -> names.add(document.application()));
      names.remove(ConfigDocument.ADMINISTRATOR);
      SortedMap<String, Application> next = new TreeMap<>(config.applications());
      for (String name : names) {
        Application before = config.applications().getOrDefault(name, NOTHING);
        long version = held.containsKey(name) ? before.version() : candidates.version(name);
        FencingChoice fencing = new FencingChoice(name, before, candidates);
        SortedMap<String, String> properties = fencing.properties();
        properties.putAll(choice.chosen.properties(name));
        Application chosen =
            new Application(version, choice.chosen.services(name), fencing.fencing(), properties);
        Application after = removals.addTo(chosen.withholding(choice.withheld), before);
        if (!after.isEmpty() || (next.containsKey(name) && hasNode(name))) {
          next.put(name, after);
        } else {
          next.remove(name);
        }
      }
      return new InForce(next, removals.undeclared(), removals.waits());
    }

    private boolean hasNode(String application) {
      return documents.stream().anyMatch(document -> document.application().equals(application));
    }

    /** Returns the services that would run as another kind, by themselves or through a group. */
    Set<String> ofAnotherKind(InForce next) {
      Map<String, ResourceDefinition> before = definitions(config.applications());
      Map<String, ResourceDefinition> after = definitions(next.applications());
      Map<String, ResourceKind> ranAs = KindsInForce.inGroups(before);
      Map<String, ResourceKind> runsAs = KindsInForce.inGroups(after);
      Set<String> withheld = new HashSet<>();
      next.applications().values().forEach(one -> withheld.addAll(one.withheld()));
      Set<String> changing = new HashSet<>();
      after.forEach(
          (id, service) -> {
            ResourceDefinition former = before.get(id);
            if (former != null
                && (!ResourceKind.of(former).equals(ResourceKind.of(service))
                    || (!withheld.contains(id)
                        && !Objects.equals(ranAs.get(id), runsAs.get(id))))) {
              changing.add(id);
            }
          });
      return changing;
    }

    private static Map<String, ResourceDefinition> definitions(Map<String, Application> all) {
      Map<String, ResourceDefinition> definitions = new HashMap<>();
      all.values().forEach(one -> one.resources().forEach(definitions::putIfAbsent));
      return definitions;
    }
  }
}
