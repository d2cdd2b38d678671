package io.pacekeeper.simulator.life;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DefinitionChanges;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a user expects of the cluster, from what the nodes declare and what the administrator asked
 * for. It reads no document and asks no scheduler.
 */
final class Model {
  enum State {
    RUNNING,
    LEFT,
    CRASHED,
    /** It is gone, and a node with a new name has come for it. */
    REPLACED
  }

  /** A node, with what it declared last. */
  static final class Node {
    final String name;
    final Release release;
    final Map<String, ResourceDefinition> declared = new TreeMap<>();
    State state = State.RUNNING;
    boolean crashed;

    /** Whether a higher version has replaced all nodes of its own, and none has returned. */
    boolean outdated;

    /** Whether the node has taken the place of another release, under the same or a new name. */
    boolean upgraded;

    Node(String name, Release release) {
      this.name = name;
      this.release = release;
      release.definitions().forEach(one -> declared.put(one.id(), one));
    }

    boolean runs() {
      return state == State.RUNNING;
    }

    private void succeeds(Node former) {
      upgraded = former.upgraded || !former.release.equals(release);
    }

    private boolean isBehind(Node other) {
      return release.application().equals(other.release.application())
          && release.version() < other.release.version();
    }
  }

  final Set<String> standby = new TreeSet<>();
  final Set<String> disabled = new TreeSet<>();
  final ReturnedServices returned = new ReturnedServices();
  boolean maintenance;
  boolean databaseAway;

  /** The nodes on which frail services do not work. A restart of the JVM does not help. */
  final Set<String> sick = new TreeSet<>();

  private final Map<String, Node> nodes = new TreeMap<>();

  /** While nodes come and go, the moment decides which of their definitions is in force. */
  private final Map<String, Set<ResourceDefinition>> inForce = new TreeMap<>();

  void started(String name, Release release) {
    Node former = nodes.put(name, new Node(name, release));
    if (former != null) {
      node(name).succeeds(former);
    }
    nodes(node -> node.release.equals(release)).forEach(node -> node.outdated = false);
    changed();
  }

  void ended(String name, State how) {
    node(name).state = how;
    node(name).crashed |= how == State.CRASHED;
    changed();
  }

  void replaced(String name, String successor) {
    node(successor).succeeds(node(name));
    ended(name, State.REPLACED);
  }

  Node node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /** Notes the definitions that may come into force now: those that no living peer contradicts. */
  void changed() {
    nodes.values().removeIf(node -> node.state == State.REPLACED && !standby.contains(node.name));
    for (Node node : living()) {
      for (ResourceDefinition one : node.declared.values()) {
        if (living().stream().noneMatch(other -> contradicts(other, node, one))) {
          inForce.computeIfAbsent(one.id(), id -> new LinkedHashSet<>()).add(one);
        }
      }
    }
  }

  private static boolean contradicts(Node other, Node node, ResourceDefinition one) {
    return other.release.application().equals(node.release.application())
        && other.release.version() == node.release.version()
        && !one.equals(other.declared.getOrDefault(one.id(), one));
  }

  /** Applies what takes a while: nodes and services are forgotten, and agreement takes effect. */
  void rest() {
    nodes(node -> !living().isEmpty() && living().stream().allMatch(node::isBehind))
        .forEach(node -> node.outdated = true);
    nodes
        .values()
        .removeIf(
            node -> node.state == State.LEFT && !standby.contains(node.name) && !hasOwnCode(node));
    inForce.keySet().removeIf(id -> nodes(node -> node.declared.containsKey(id)).isEmpty());
    inForce.forEach((id, definitions) -> {
      Set<ResourceDefinition> declared = new LinkedHashSet<>();
      newest(id).forEach(node -> declared.add(node.declared.get(id)));
      // A node that is down brings its definition back if it is the last of its application.
      newest(id).stream()
          .filter(this::isLastOfItsApplication)
          .forEach(node -> definitions.add(node.declared.get(id)));
      if (declared.size() == 1
          && (!renumbers(definitions) || replaces(declared.iterator().next(), definitions))) {
        definitions.clear();
        definitions.addAll(declared);
      }
    });
  }

  private boolean isLastOfItsApplication(Node node) {
    return living().stream()
        .noneMatch(other -> other.release.application().equals(node.release.application()));
  }

  /** Agreement alone does not change the number of shards. */
  private static boolean renumbers(Set<ResourceDefinition> definitions) {
    return definitions.stream()
            .map(ResourceDefinition::cloning)
            .filter(cloning -> cloning != null && cloning.globallyUnique())
            .map(ClonePolicy::max)
            .distinct()
            .count()
        > 1;
  }

  /** Returns whether shards ask to replace every other number that may be in force. */
  private static boolean replaces(ResourceDefinition shards, Set<ResourceDefinition> definitions) {
    ClonePolicy own = Objects.requireNonNull(shards.cloning());
    return definitions.stream()
        .map(one -> Objects.requireNonNull(one.cloning()).max())
        .allMatch(number -> number == own.max() || number == own.from());
  }

  boolean hasOwnCode(Node node) {
    List<Node> others = nodes(other -> other.runs() && !other.name.equals(node.name));
    return !isCanary(node)
        && node.declared.keySet().stream()
            .filter(id -> !isSuperseded(id))
            .anyMatch(id -> others.stream().noneMatch(other -> other.declared.containsKey(id)));
  }

  /**
   * Returns whether a node was added to peers that all have another version. An upgraded node is no
   * addition, so the application is smaller without that node.
   */
  private boolean isCanary(Node node) {
    List<Node> peers =
        nodes(other ->
            other.runs()
                && !other.name.equals(node.name)
                && other.release.application().equals(node.release.application()));
    return !node.upgraded
        && !peers.isEmpty()
        && peers.stream().allMatch(other -> other.release.version() != node.release.version());
  }

  private List<Node> newest(String id) {
    return nodes(
        node -> node.declared.containsKey(id) && nodes.values().stream().noneMatch(node::isBehind));
  }

  private List<Node> nodes(Predicate<Node> which) {
    return nodes.values().stream().filter(which).toList();
  }

  List<Node> living() {
    return nodes(Node::runs);
  }

  /** Returns the nodes that the cluster should miss. */
  List<String> absent() {
    return nodes(node -> !node.runs()).stream().map(node -> node.name).toList();
  }

  boolean knows(String node) {
    return nodes.containsKey(node);
  }

  boolean hasOneRelease() {
    return nodes.values().stream().map(node -> node.release).distinct().count() == 1;
  }

  /** Returns whether there is no doubt about any definition. */
  boolean isUnanimous() {
    return hasOneRelease() && inForce.values().stream().allMatch(all -> all.size() == 1);
  }

  /** Returns whether releases differ in their application's name, or in the number of shards. */
  boolean hasRivals() {
    return nodes.values().stream().map(node -> node.release.application()).distinct().count() > 1
        || inForce.entrySet().stream()
            .anyMatch(service -> {
              Set<ResourceDefinition> all = new LinkedHashSet<>(service.getValue());
              nodes(node -> node.declared.containsKey(service.getKey()))
                  .forEach(node -> all.add(node.declared.get(service.getKey())));
              return renumbers(all);
            });
  }

  boolean isDeclared(ResourceDefinition service) {
    return !nodes(node -> node.declared.containsValue(service)).isEmpty();
  }

  Set<String> services() {
    return inForce.keySet();
  }

  /** Returns the definitions of which one is in force. */
  Set<ResourceDefinition> definitions(String id) {
    Set<ResourceDefinition> declared = inForce.getOrDefault(id, Set.of());
    Set<ResourceDefinition> all = new LinkedHashSet<>(declared);
    if (renumbers(declared)) {
      // Without a request the number stays, and the rest of a declaration takes effect.
      for (ResourceDefinition former : declared) {
        ClonePolicy number = Objects.requireNonNull(former.cloning());
        declared.stream()
            .filter(this::isDeclared)
            .forEach(one -> all.add(DefinitionChanges.withNumbers(one, number)));
      }
    }
    return all;
  }

  /** Returns whether a higher version has dropped a service that an older node still declares. */
  boolean isSuperseded(String id) {
    // Under a new name, a higher version takes a clone from the old one if it renumbers it.
    return newest(id).stream()
        .allMatch(node -> isLastOfItsApplication(node) && (node.outdated || isNumbered(node, id)));
  }

  private static boolean isNumbered(Node node, String id) {
    return Objects.requireNonNull(node.declared.get(id)).isGloballyUnique();
  }

  /** Returns whether a living node declares a service, and none that is newer lives. */
  boolean isOfNewestLiving(String id) {
    return living().stream()
        .anyMatch(
            node -> node.declared.containsKey(id) && living().stream().noneMatch(node::isBehind));
  }

  /** Returns whether all nodes that declare a service were shut down, while others run. */
  boolean hasLeftWithItsNodes(String id) {
    return !living().isEmpty()
        && nodes(node -> node.declared.containsKey(id)).stream()
            .allMatch(node -> !node.runs() && !node.crashed);
  }

  /** Returns the nodes that may run a service. */
  List<String> hosts(String id) {
    return living().stream()
        .filter(node -> node.declared.containsKey(id) && !standby.contains(node.name))
        .map(node -> node.name)
        .toList();
  }

  boolean worksOn(String id, String node) {
    return !sick.contains(node) || !Feature.canFallSick(id);
  }

  /** Returns whether some service may be failing now. */
  boolean hasTrouble() {
    return databaseAway || !sick.isEmpty();
  }

  /** Returns how many instances users want. */
  int wanted(ResourceDefinition service) {
    ClonePolicy cloning = service.cloning();
    if (isOrNeeds(service, disabled::contains)) {
      return 0;
    } else if (cloning == null) {
      return 1;
    }
    return cloning.max() > 0 ? cloning.max() : Math.max(1, hosts(service.id()).size());
  }

  /** Returns how many instances have to run. */
  int possible(ResourceDefinition service) {
    if (maintenance || (databaseAway && isOrNeeds(service, Feature::needsDatabase))) {
      return 0;
    }
    ClonePolicy cloning = service.cloning();
    long well =
        hosts(service.id()).stream()
            .filter(node -> !isOrNeeds(service, id -> !worksOn(id, node)))
            .count();
    int room = (int) well * (cloning == null ? 1 : cloning.nodeMax());
    return Math.min(wanted(service), room);
  }

  private boolean isOrNeeds(ResourceDefinition service, Predicate<String> which) {
    return which.test(service.id()) || needs(service).stream().anyMatch(which);
  }

  /** Returns the services that have to run before this one. No feature has a longer chain. */
  private List<String> needs(ResourceDefinition service) {
    List<String> needs = new ArrayList<>();
    service.constraints().orders().forEach(order -> needs.add(order.first()));
    GroupMembership own = service.group();
    for (Set<ResourceDefinition> definitions : inForce.values()) {
      ResourceDefinition other = definitions.iterator().next();
      GroupMembership group = other.group();
      if (own != null
          && group != null
          && group.name().equals(own.name())
          && group.position() < own.position()) {
        needs.add(other.id());
      }
    }
    return needs;
  }
}
