package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Says whose code may run a service: only code that was declared with the kind that is in force.
 * The declared kind counts, so neither a group nor an administrator's {@code clone-max} makes
 * another one.
 *
 * @param kinds the kind of every resource
 * @param versions the version that has declared each resource that is not single
 * @param withheld the resources that no node may run
 * @param shardsFrom for each resource with shards, the number that they replace, or 0
 */
public record KindsInForce(
    Map<String, ResourceKind> kinds,
    Map<String, Long> versions,
    Set<String> withheld,
    Map<String, Integer> shardsFrom) {

  public static KindsInForce of(ConfigDocument config) {
    Map<String, ResourceKind> kinds = new HashMap<>();
    Map<String, Long> versions = new HashMap<>();
    Set<String> withheld = new HashSet<>();
    Map<String, Integer> shardsFrom = new HashMap<>();
    for (Application application : config.applications().values()) {
      for (ResourceDefinition definition : application.resources().values()) {
        String id = definition.id();
        boolean single = definition.cloning() == null && definition.agent() == null;
        ResourceKind kind = single ? ResourceKind.SINGLE : ResourceKind.of(definition);
        if (kinds.putIfAbsent(id, kind) == null) {
          if (!single) {
            versions.put(id, application.version());
          }
          if (definition.isSharded()) {
            shardsFrom.put(id, Objects.requireNonNull(definition.cloning()).from());
          }
          if (application.withheld().contains(id)) {
            withheld.add(id);
          }
        }
      }
    }
    return new KindsInForce(kinds, versions, withheld, shardsFrom);
  }

  /** Returns the kinds that resources have once their groups are cloned as a whole. */
  public static Map<String, ResourceKind> inGroups(Map<String, ResourceDefinition> definitions) {
    SortedMap<String, ResourceDefinition> unified = new TreeMap<>(definitions);
    ClonedGroups.unify(unified, new ArrayList<>());
    Map<String, ResourceKind> kinds = new HashMap<>();
    unified.forEach((id, definition) -> kinds.put(id, ResourceKind.of(definition)));
    return kinds;
  }

  /**
   * Returns the services whose Java code on a node was declared as another kind.
   *
   * @param hasCode whether the node has Java code for a service
   */
  public Set<String> misfits(DeclaredKinds declared, Predicate<String> hasCode) {
    Set<String> misfits = new HashSet<>();
    Set<String> ids = Sets.union(versions.keySet(), declared.clones().keySet());
    for (String id : ids) {
      ResourceKind inForce = kinds.get(id);
      if (inForce != null && hasCode.test(id)) {
        ResourceKind own = declared.kind(id);
        if (!inForce.equals(takesNumber(declared, id) ? own.withNumbersOf(inForce) : own)) {
          misfits.add(id);
        }
      }
    }
    return misfits;
  }

  /**
   * Returns whether a node goes on with the number in force. It does under the same version. Shards
   * also do under an older one, unless their number was replaced on request: otherwise the first
   * node of the next release would get all shards of a number that was refused.
   */
  private boolean takesNumber(DeclaredKinds declared, String id) {
    Long version = versions.get(id);
    Integer from = shardsFrom.get(id);
    boolean refused = from != null && from != declared.kind(id).numbers();
    return version != null
        && (refused ? declared.version() <= version : declared.version() == version);
  }

  /** Returns the resources that a member may run. */
  public SortedSet<String> runnableOn(MemberDocument member) {
    DeclaredKinds declared = member.kinds();
    SortedSet<String> agents = member.agents();
    Set<String> misfits =
        declared == null
            ? Set.of()
            : misfits(
                declared,
                id ->
                    agents.contains(id) && !kinds.getOrDefault(id, ResourceKind.SINGLE).external());
    return misfits.isEmpty() && Sets.intersection(withheld, agents).isEmpty()
        ? agents
        : ImmutableSortedSet.copyOf(Sets.difference(agents, Sets.union(misfits, withheld)));
  }
}
