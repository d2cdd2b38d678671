package io.pacekeeper.core.controller.roster;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Agreement;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes the precedence from a version whose nodes are all down, if it keeps a service of the other
 * nodes stopped. The number of the version is lowered, and a service that needs one of the new ones
 * gets its older definition. The running nodes then add their services themselves, and the higher
 * version wins again when one of its nodes returns.
 */
public final class AbandonedReleases {
  /** Long enough for a restart, during which the older services are to stay stopped. */
  private static final long TIMEOUT = Duration.ofSeconds(30).toNanos();

  /** Until when the cluster waits for the version in force, by application. */
  private final Map<String, Long> deadlines = new HashMap<>();

  private long wakeAtNanos = Long.MAX_VALUE;

  /** Returns the applications whose version is to be lowered now, as they are to be. */
  public SortedMap<String, Application> advance(
      Documents documents, ConfigDocument config, Moment now) {
    SortedMap<String, Application> lowered = new TreeMap<>();
    running(documents)
        .asMap()
        .forEach(
            (name, running) -> {
              Application inForce = config.applications().get(name);
              Application next = inForce == null ? null : lowered(inForce, running);
              if (next != null) {
                lowered.put(name, next);
                deadlines.putIfAbsent(name, now.nanos() + TIMEOUT);
              }
            });
    deadlines.keySet().retainAll(lowered.keySet());
    wakeAtNanos = Long.MAX_VALUE;
    deadlines.forEach(
        (name, deadline) -> {
          if (now.nanos() - deadline < 0) {
            lowered.remove(name);
            wakeAtNanos = WakeTimes.earlier(wakeAtNanos, deadline);
          }
        });
    return lowered;
  }

  /** Returns what the running nodes declare, by application; nothing if that is unknown for one. */
  private static ListMultimap<String, Application> running(Documents documents) {
    ListMultimap<String, Application> running = ArrayListMultimap.create();
    for (String node : documents.nodes(null)) {
      if (!documents.isGone(node)) {
        DeclaredDocument declared =
            documents.get(DocumentKey.declared(node), DeclaredDocument.class);
        if (declared == null) {
          return ArrayListMultimap.create();
        }
        running.put(declared.application(), declared.declarations());
      }
    }
    return running;
  }

  /** Returns the application at the version of its running nodes, or null if it is to stay. */
  private static @Nullable Application lowered(
      Application inForce, Collection<Application> running) {
    long highest = running.stream().mapToLong(Application::version).max().orElse(0);
    if (highest >= inForce.version()) {
      return null;
    }
    Map<String, ResourceDefinition> theirs = new HashMap<>();
    running.stream()
        .filter(one -> one.version() == highest)
        .forEach(one -> one.resources().forEach(theirs::putIfAbsent));
    Set<String> stranded = stranded(inForce, theirs.keySet());
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(inForce.resources());
    resources.replaceAll(
        (id, definition) -> {
          ResourceDefinition older = theirs.getOrDefault(id, definition);
          if (!needsAny(definition, stranded)) {
            return definition;
          }
          return Agreement.renumbers(definition, older)
              ? DefinitionChanges.withConstraints(definition, older.constraints())
              : older;
        });
    return resources.equals(inForce.resources()) && resources.keySet().containsAll(theirs.keySet())
        ? null
        : new Application(highest, resources, inForce.fencing(), inForce.properties());
  }

  /**
   * Returns the resources that the running nodes lack, all that may depend on them, and their
   * groups. If only a part of a chain got its older definition, the orders could form a circle.
   */
  private static Set<String> stranded(Application inForce, Set<String> declared) {
    Set<String> stranded = new HashSet<>();
    int known;
    do {
      known = stranded.size();
      for (ResourceDefinition one : inForce.resources().values()) {
        if (!declared.contains(one.id()) || needsAny(one, stranded)) {
          stranded.add(one.id());
          Optional.ofNullable(one.group()).ifPresent(group -> stranded.add(group.name()));
        }
      }
    } while (stranded.size() > known);
    return stranded;
  }

  /** Returns whether a resource may depend on one of these resources or groups. */
  private static boolean needsAny(ResourceDefinition definition, Set<String> ids) {
    GroupMembership group = definition.group();
    return (group != null && ids.contains(group.name()))
        || definition.constraints().orders().stream().anyMatch(one -> ids.contains(one.first()))
        || definition.constraints().colocations().stream()
            .anyMatch(one -> ids.contains(one.with()));
  }

  public long wakeAtNanos() {
    return wakeAtNanos;
  }
}
