package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.protocol.GroupName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The resources of a node. One thread at a time may change them, and readers never wait. */
public final class NodeResources {
  private final String node;
  private final boolean transactions;
  private final UnknownIds unknown;
  private final Map<Long, Resource> inOrder = new ConcurrentSkipListMap<>();
  private final Map<String, ResourceDefinition> byId = new ConcurrentHashMap<>();
  private final Queue<Resource> turnedOff = new ConcurrentLinkedQueue<>();
  private volatile Answers<String> resolved = new Answers<>();

  // Indexes, so that adding or removing a resource need not scan all resources. Only the thread
  // that adds or removes uses them.
  private final Map<String, Long> positions = new HashMap<>();
  private final Map<String, Map<String, ResourceDefinition>> byGroup = new HashMap<>();
  private final Map<String, Map<String, ResourceDefinition>> jobsByService = new HashMap<>();
  private long nextPosition;

  /** Creates those of a node whose store has transactions, or has not. */
  public NodeResources(String node, boolean transactions) {
    this.transactions = transactions;
    this.node = node;
    this.unknown = new UnknownIds(node);
  }

  /** Returns them in the order of their addition. */
  public Collection<Resource> all() {
    return inOrder.values();
  }

  /** Returns the jobs that are turned off, which are not among {@link #all}. */
  public Collection<Resource> turnedOff() {
    return turnedOff;
  }

  public void add(Resource resource) {
    unknown.add(resource.definition());
    if (resource.isTurnedOff()) {
      turnedOff.add(resource);
      return;
    }
    if (resource.needsTransactions() && !transactions) {
      throw new IllegalArgumentException(
          resource.id()
              + " has exactlyOnce or withTransactions, but the cluster is not in the application's database: use ha-postgresql as the store, or leave that out");
    }
    requireNumberOfGroup(resource.definition());
    if (byId.putIfAbsent(resource.id(), resource.definition()) != null) {
      throw new IllegalArgumentException(
          node + " already has a resource " + resource.id() + ": give one of them another id");
    }
    resolved = new Answers<>();
    positions.put(resource.id(), nextPosition);
    inOrder.put(nextPosition++, resource);
    ResourceDefinition added = resource.definition();
    index(byGroup, groupOf(added), added);
    index(jobsByService, added.handling().service(), added);
  }

  private static @Nullable String groupOf(ResourceDefinition resource) {
    GroupMembership group = resource.group();
    return group == null ? null : group.name();
  }

  private static void index(
      Map<String, Map<String, ResourceDefinition>> index,
      @Nullable String key,
      ResourceDefinition resource) {
    if (key != null) {
      index.computeIfAbsent(key, any -> new LinkedHashMap<>()).put(resource.id(), resource);
    }
  }

  private static void unindex(
      Map<String, Map<String, ResourceDefinition>> index, @Nullable String key, String id) {
    Map<String, ResourceDefinition> entries = key == null ? null : index.get(key);
    if (entries != null && entries.remove(id) != null && entries.isEmpty()) {
      index.remove(key);
    }
  }

  private List<String> members(String name) {
    return GroupName.members(name, has(name) ? byId : byGroup.getOrDefault(name, Map.of()));
  }

  /** Adds all of these resources, or throws and adds none. */
  public void addAll(List<Resource> all) {
    List<Resource> added = new ArrayList<>();
    try {
      for (Resource one : all) {
        add(one);
        added.add(one);
      }
    } catch (IllegalArgumentException e) {
      added.forEach(one -> remove(one.id()));
      throw e;
    }
  }

  /** A group runs with one number, so keys of a member with more shards would have no owner. */
  private void requireNumberOfGroup(ResourceDefinition added) {
    GroupMembership group = added.group();
    if (group == null || !added.isGloballyUnique()) {
      return;
    }
    for (String id : members(group.name())) {
      ResourceDefinition other = byId.get(id);
      if (other != null
          && (added.isSharded() || other.isSharded())
          && ResourceKind.of(added).renumbers(ResourceKind.of(other))) {
        throw new IllegalArgumentException(
            "%s and %s of group %s differ in their numbers: give all members the same number of shards"
                .formatted(id, added.id(), group.name()));
      }
    }
  }

  /** Removes a resource or the members of a group, and returns their ids. */
  public List<String> remove(String name) {
    unknown.removed();
    List<String> named = members(name).stream().filter(byId::containsKey).toList();
    // Remove a service's jobs with it. Otherwise they would lose their constraints, and call an
    // object that has stopped.
    Stream<String> jobs =
        named.stream().flatMap(id -> jobsByService.getOrDefault(id, Map.of()).keySet().stream());
    List<String> ids = Stream.concat(jobs, named.stream()).toList();
    ids.forEach(this::forget);
    resolved = new Answers<>();
    boolean wasOff = turnedOff.removeIf(one -> one.id().equals(name));
    return wasOff && ids.isEmpty() ? List.of(name) : ids;
  }

  private void forget(String id) {
    ResourceDefinition removed = byId.remove(id);
    if (removed != null) {
      inOrder.remove(positions.remove(id));
      unindex(byGroup, groupOf(removed), id);
      unindex(jobsByService, removed.handling().service(), id);
    }
  }

  /** Publishes a warning, once, if the node has never had a resource or group of this name. */
  public void warnIfUnknown(String name, Consumer<? super ClusterEvent> events) {
    unknown.asked(name, events);
  }

  /** Returns whether the node has a resource with this id. */
  public boolean has(String id) {
    return byId.containsKey(id);
  }

  /** Returns the resource with this id. */
  public Optional<ResourceDefinition> definition(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns the last member of a group, and any other name as it is. */
  public String resolve(String name) {
    if (has(name)) {
      return name;
    }
    Answers<String> answers = resolved;
    String kept = answers.get(name);
    return kept != null ? kept : answers.keep(name, GroupName.last(name, byId));
  }

  /** Returns the same, but throws if the node has no such resource. */
  public String require(String name) {
    String id = resolve(name);
    if (!byId.containsKey(id)) {
      throw new IllegalArgumentException(
          "%s has no resource %s: it has %s"
              .formatted(node, name, String.join(", ", all().stream().map(Resource::id).toList())));
    }
    return id;
  }
}
