package io.pacekeeper.core.release;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Removes the services that are in force, but are missing from the chosen releases. Such a service
 * is first stopped, and then dropped from the configuration.
 *
 * <p>A service may be missing only because its node is restarting and has not declared it again
 * yet. So the stop is delayed by 30 s if a constraint names the service, or if an external agent is
 * running it. If the application's version has changed, the removal counts as intended, and the
 * stop is not delayed.
 */
final class Removals {
  private final Selection chosen;
  private final List<DeclaredDocument> documents;
  private final Set<String> active;
  private final Set<String> overdue;
  private final Set<String> needed = new HashSet<>();
  private final Set<String> undeclared = new HashSet<>();
  private boolean waits;

  Removals(
      Selection chosen, List<DeclaredDocument> documents, Set<String> active, Set<String> overdue) {
    this.chosen = chosen;
    this.documents = documents;
    this.active = active;
    this.overdue = overdue;
    chosen.services().values().forEach(service -> needed.addAll(ConstraintGraph.namedBy(service)));
  }

  /** Returns the next declarations of an application, with what is left of the former ones. */
  Application addTo(Application next, Application before) {
    SortedMap<String, ResourceDefinition> services = new TreeMap<>(next.resources());
    Set<String> withheld = new HashSet<>(next.withheld());
    for (ResourceDefinition service : before.resources().values()) {
      String id = service.id();
      if (chosen.has(id)) {
        continue;
      }
      if (documents.stream().noneMatch(one -> one.declarations().resources().containsKey(id))) {
        undeclared.add(id);
      }
      GroupMembership group = service.group();
      boolean groupGoesOn = group != null && chosen.hasGroup(group.name());
      boolean missed =
          needed.contains(id)
              || (group != null && !groupGoesOn && needed.contains(group.name()))
              || (service.agent() != null && active.contains(id));
      // A node that has just been restarted may be about to add it again.
      boolean mayReturn =
          undeclared.contains(id)
              && !overdue.contains(id)
              && !before.withheld().contains(id)
              && before.version() == next.version();
      if (missed && mayReturn) {
        services.put(id, service);
        waits = true;
      } else if (active.contains(id)) {
        services.put(id, groupGoesOn ? DefinitionChanges.withGroup(service, null) : service);
        withheld.add(id);
        waits = true;
      }
    }
    return new Application(
        next.version(), services, next.fencing(), next.properties(), withheld, next.refused());
  }

  Set<String> undeclared() {
    return undeclared;
  }

  boolean waits() {
    return waits;
  }
}
