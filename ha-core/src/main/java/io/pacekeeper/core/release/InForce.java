package io.pacekeeper.core.release;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The declarations that should be in force, computed from those of all nodes. {@link ReleaseChoice}
 * decides which declarations win. A service that may be active has to stop before it is {@linkplain
 * Removals dropped} or {@linkplain AwaitedStops changes its kind}. Shards that exceed the cluster's
 * limits are {@linkplain Additions refused}.
 *
 * <p>See {@code docs/design/deployments.md#one-release-is-in-force}.
 *
 * @param applications the declarations that should be in force now, by application
 * @param undeclared the services that were in force, and that no node declares any more
 * @param waits whether this result is temporary, because it waits for services to stop, or for a
 *     restarting node to declare them again
 * @param usesCheckpoints whether the result depends on the stored checkpoints
 */
public record InForce(
    SortedMap<String, Application> applications,
    Set<String> undeclared,
    boolean waits,
    boolean usesCheckpoints) {

  private static final Application NOTHING = new Application(1, ImmutableSortedMap.of());

  /**
   * Returns what follows from the declarations of all known nodes.
   *
   * @param nodes the oldest declaration first
   * @param active the resources that may be active somewhere, orders under way included
   * @param leftAlone the groups whose members are all unmanaged or in maintenance
   * @param overdue the undeclared services for whose return the cluster has waited long enough
   * @param checkpoints null if they were not read; what depends on them is refused then
   */
  public static InForce of(
      ConfigDocument config,
      Collection<Declaration> nodes,
      Set<String> active,
      Set<String> leftAlone,
      Set<String> overdue,
      @Nullable StoredCheckpoints checkpoints) {
    List<DeclaredDocument> documents =
        nodes.stream().map(Declaration::document).filter(Objects::nonNull).toList();
    Selection inForce = Selection.of(config);
    Candidates candidates =
        new Candidates(
            config,
            inForce,
            nodes,
            Objects.requireNonNullElse(checkpoints, StoredCheckpoints.NONE));
    ReleaseChoice choice = new ReleaseChoice(config, inForce, candidates);
    Removals removals = new Removals(choice.chosen, documents, active, overdue);
    Set<String> withNodes = new TreeSet<>();
    documents.forEach(document -> withNodes.add(document.application()));
    Set<String> names = new TreeSet<>(Sets.union(config.applications().keySet(), withNodes));
    names.remove(ConfigDocument.ADMINISTRATOR);
    SortedMap<String, Application> next = new TreeMap<>(config.applications());
    for (String name : names) {
      Application before = config.applications().getOrDefault(name, NOTHING);
      FencingChoice fencing = new FencingChoice(name, before, candidates);
      SortedMap<String, String> properties = fencing.properties();
      properties.putAll(choice.chosen.properties(name));
      Application chosen =
          new Application(
              candidates.version(name),
              choice.chosen.services(name),
              fencing.fencing(),
              properties);
      Application after = removals.addTo(chosen.withholding(choice.withheld), before);
      if (!after.isEmpty() || (next.containsKey(name) && withNodes.contains(name))) {
        next.put(name, after);
      } else {
        next.remove(name);
      }
    }
    boolean usesCheckpoints = false;
    if (Additions.arePossible(config, next)) {
      Additions additions = new Additions(config, next, documents, checkpoints);
      next = additions.admitted();
      usesCheckpoints = additions.usesCheckpoints();
    }
    AwaitedStops stops = new AwaitedStops(config.applications(), next, active, leftAlone);
    return stops.isEmpty()
        ? new InForce(next, removals.undeclared(), removals.waits(), usesCheckpoints)
        : new InForce(stops.meanwhile(), removals.undeclared(), true, usesCheckpoints);
  }
}
