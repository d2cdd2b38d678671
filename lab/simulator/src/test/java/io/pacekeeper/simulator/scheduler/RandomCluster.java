package io.pacekeeper.simulator.scheduler;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.HealthOptions;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.PlacementStrategy;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.whatif.PlayedCib;
import io.pacekeeper.simulator.cluster.RandomDeclarations;
import io.pacekeeper.simulator.cluster.RandomFeatures;
import io.pacekeeper.simulator.cluster.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A live cluster as the scheduler sees it, drawn from a seed: what it runs, and what is known of
 * its nodes. Decisions are carried out at once, and between them things happen to it.
 *
 * <pre>{@code
 * RandomCluster cluster = RandomCluster.sound(42);
 * cluster.happen();
 * cluster.carryOut(cluster.decide());
 * }</pre>
 */
public final class RandomCluster {
  /** When everything happens. */
  public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static final List<String> TICKETS = List.of("east", "west");

  private final SeededRandom random;
  private final List<String> names = new ArrayList<>();
  private ConfigDocument config;
  private SortedMap<String, NodeState> nodes = new TreeMap<>();
  private Cib cib;
  private Set<String> restless = Set.of();

  private RandomCluster(long seed, boolean contradictory) {
    random = new SeededRandom(seed);
    for (int i = 1 + random.below(5); i > 0; i--) {
      names.add("node" + (names.size() + 1));
    }
    List<ResourceDefinition> declared =
        contradictory
            ? RandomDeclarations.any(random, names, RandomCluster::resource)
            : RandomDeclarations.sound(random, names, RandomCluster::resource);
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    declared.forEach(resource -> resources.put(resource.id(), resource));
    SortedMap<String, Application> applications = new TreeMap<>();
    applications.put("app", new Application(1, resources));
    config = new ConfigDocument(drawOptions(), applications, new TreeMap<>(), null);
    names.forEach(name -> nodes.put(name, drawNode(name, resources)));
    cib = assembled();
  }

  /** Draws a cluster whose declarations make sense together. */
  public static RandomCluster sound(long seed) {
    return new RandomCluster(seed, false);
  }

  /** Draws a cluster whose declarations may contradict themselves or each other. */
  public static RandomCluster any(long seed) {
    return new RandomCluster(seed, true);
  }

  /**
   * Draws a cluster that also has tickets, more kinds of groups, and at times a minimum of members.
   */
  public static RandomCluster withAllFeatures(long seed) {
    RandomCluster cluster = sound(seed);
    cluster.addFeatures();
    return cluster;
  }

  /** Draws a cluster in which every resource has reached the limit of moves. */
  static RandomCluster restless(long seed) {
    RandomCluster cluster = sound(seed);
    cluster.restless = cluster.cib.resources().keySet();
    cluster.cib = cluster.assembled();
    return cluster;
  }

  private void addFeatures() {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    RandomFeatures.addTo(List.copyOf(cib.resources().values()), TICKETS, random)
        .forEach(one -> resources.put(one.id(), one));
    config =
        config
            .withApplications(new TreeMap<>(Map.of("app", new Application(1, resources))))
            .withOptions(
                ClusterProperty.of("min-members")
                    .set(config.options(), random.pick(List.of("0", "0", "2", "3"))));
    TICKETS.forEach(ticket -> config = config.withTicket(ticket, TicketStatus.GRANTED));
    cib = assembled();
  }

  private static Resource.Builder resource(String id) {
    return Resource.of(id, RandomCluster::nobody);
  }

  private static ResourceAgent nobody() {
    throw new IllegalStateException("nothing runs in a cluster that is but a value");
  }

  private ClusterOptions drawOptions() {
    ClusterOptions options =
        new ClusterOptions(!random.chance(0.05), false, false, true, Duration.ofMinutes(1));
    if (random.chance(0.1)) {
      options = options.withTransition(new TransitionOptions(0, 0, true, Duration.ZERO));
    }
    if (random.chance(0.4)) {
      HealthOptions health =
          new HealthOptions(
              random.pick(List.of(HealthStrategy.values())),
              random.pick(List.of(0, 100)),
              random.pick(List.of(0, 5)),
              random.pick(List.of(0, -5)),
              random.pick(List.of(-10, -Score.INFINITY)),
              HealthOptions.Thresholds.OFF,
              HealthOptions.Thresholds.OFF,
              Duration.ZERO);
      options =
          options.withPlacement(
              new PlacementOptions(random.pick(List.of(PlacementStrategy.values())), health));
    }
    return options;
  }

  private NodeState drawNode(String name, SortedMap<String, ResourceDefinition> resources) {
    TreeSet<String> code = new TreeSet<>(resources.keySet());
    if (random.chance(0.1)) {
      code.remove(random.pick(List.copyOf(code)));
    }
    return new NodeState(
        name,
        random.chance(0.2) ? Membership.OFFLINE : Membership.ONLINE,
        random.chance(0.1),
        /* maintenance= */ false,
        /* leaving= */ false,
        drawAttributes(),
        code,
        new TreeMap<>(),
        /* obstacle= */ null,
        drawCapacity(),
        new TreeMap<>(),
        Map.of(),
        /* restarting= */ Set.of());
  }

  private SortedMap<String, String> drawAttributes() {
    SortedMap<String, String> attributes = new TreeMap<>();
    if (random.chance(0.5)) {
      attributes.put("zone", random.pick(List.of("east", "west")));
    }
    if (random.chance(0.3)) {
      attributes.put("disk", Integer.toString(random.below(20)));
    }
    if (random.chance(0.2)) {
      attributes.put("#health-disk", random.pick(List.of("green", "yellow", "red", "-7", "7")));
    }
    return attributes;
  }

  private SortedMap<String, Integer> drawCapacity() {
    SortedMap<String, Integer> capacity = new TreeMap<>();
    if (random.chance(0.8)) {
      capacity.put("memory", random.below(20));
    }
    return capacity;
  }

  private Cib assembled() {
    EffectiveResources effective = EffectiveResources.of(config, DirectivesDocument.EMPTY, NOW);
    return new Cib(
        effective.options(),
        effective.definitions(),
        nodes,
        effective.circles(),
        effective.tickets(),
        restless,
        ShardPlacement.NONE,
        ConstraintGraph.of(effective.definitions()),
        List.of(),
        /* replicaScores= */ List.of());
  }

  /** Returns the cluster as it is now. */
  public Cib cib() {
    return cib;
  }

  /** Returns what the scheduler wants to be done. */
  public Transition decide() {
    return Scheduler.schedule(cib, NOW);
  }

  /** Has the nodes do everything that was decided. All of it succeeds. */
  public void carryOut(Transition transition) {
    cib = PlayedCib.of(cib, transition, NOW).cib();
    nodes = new TreeMap<>(cib.nodes());
  }

  /** Has the nodes do some of what was decided, as if something had come between. */
  public void carryOutSome(Transition transition) {
    int some = random.below(transition.actions().size() + 1);
    carryOut(
        new Transition(
            transition.actions().subList(0, some),
            transition.assignment(),
            transition.recheckAt()));
  }

  /** Has something happen to a node, a resource or the configuration, and says what. */
  public String happen() {
    if (!config.tickets().isEmpty() && random.chance(0.25)) {
      config = config.withTicket(random.pick(TICKETS), random.pick(List.of(TicketStatus.values())));
      cib = assembled();
      return "tickets are " + config.tickets();
    }
    NodeState node = random.pick(List.copyOf(nodes.values()));
    String happened =
        switch (random.below(11)) {
          case 0, 1, 2 -> comeOrGo(node);
          case 3 -> standby(node);
          case 4 -> maintenance(node);
          case 5 -> conditions(node);
          case 6, 7 -> configure(node.name());
          case 8 -> fail(node);
          case 9 -> release(node);
          default -> score(node);
        };
    cib = assembled();
    return happened;
  }

  /** A node that is away comes back with nothing active; another leaves, dies or is slow. */
  private String comeOrGo(NodeState node) {
    boolean up = node.membership() == Membership.ONLINE;
    Membership next =
        up
            ? random.pick(
                List.of(
                    Membership.OFFLINE, Membership.OFFLINE, Membership.UNCLEAN, Membership.PENDING))
            : Membership.ONLINE;
    boolean empty = next == Membership.OFFLINE || node.membership() == Membership.UNCLEAN;
    nodes.put(node.name(), node.with(next, empty ? new TreeMap<>() : node.resources()));
    return node.name() + " is " + next;
  }

  private String standby(NodeState node) {
    return put(node, !node.standby(), node.maintenance(), node.attributes(), node.capacity());
  }

  private String maintenance(NodeState node) {
    return put(node, node.standby(), !node.maintenance(), node.attributes(), node.capacity());
  }

  private String conditions(NodeState node) {
    return put(node, node.standby(), node.maintenance(), drawAttributes(), drawCapacity());
  }

  private String put(
      NodeState node,
      boolean standby,
      boolean maintenance,
      SortedMap<String, String> attributes,
      SortedMap<String, Integer> capacity) {
    nodes.put(
        node.name(),
        new NodeState(
            node.name(),
            node.membership(),
            standby,
            maintenance,
            node.leaving(),
            attributes,
            node.agents(),
            node.resources(),
            node.obstacle(),
            capacity,
            node.released(),
            Map.of(),
            /* restarting= */ Set.of()));
    return "%s has standby=%s maintenance=%s %s %s"
        .formatted(node.name(), standby, maintenance, attributes, capacity);
  }

  /** An administrator makes a resource prefer a node, or takes all of that back. */
  private String configure(String node) {
    List<ResourceLocation> constraints = new ArrayList<>(config.constraints());
    if (constraints.size() > 2) {
      constraints.clear();
    } else {
      String resource = random.pick(List.copyOf(cib.resources().keySet()));
      int score = random.pick(List.of(100, 10, -10, Score.INFINITY, -Score.INFINITY));
      constraints.add(
          new ResourceLocation(
              "l" + constraints.size(), resource, LocationConstraint.onNode(node, score), null));
    }
    config = config.withConstraints(constraints);
    return "constraints are " + constraints;
  }

  /** A monitor of something that is active there fails. */
  private String fail(NodeState node) {
    return change(
        node,
        state ->
            new ResourceState(
                Phase.FAILED,
                state.token(),
                state.failcount() + 1,
                new Failure(Operation.MONITOR, OnFail.RESTART, false, "it is ill", NOW),
                state.since(),
                state.promotion()));
  }

  /** The application of a node gives up something that is active there. */
  private String release(NodeState node) {
    SortedMap<String, Long> released = new TreeMap<>(node.released());
    node.resources()
        .forEach((resource, state) -> {
          if (state.phase() == Phase.STARTED && random.chance(0.5)) {
            released.put(resource, random.between(1, 100));
          }
        });
    nodes.put(node.name(), node.withReleased(released));
    return node.name() + " has released " + released;
  }

  /** A service says how much it would like to be promoted. */
  private String score(NodeState node) {
    Integer score = random.pick(List.of(1, 5, 10, -1));
    return change(
        node,
        state -> {
          PromotionState promotion = state.promotion();
          return state.with(new PromotionState(promotion.stage(), promotion.token(), score));
        });
  }

  private String change(NodeState node, UnaryOperator<ResourceState> change) {
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    states.values().removeIf(state -> state.phase() != Phase.STARTED);
    if (states.isEmpty()) {
      return "nothing";
    }
    String resource = random.pick(List.copyOf(states.keySet()));
    ResourceState changed = change.apply(node.resource(resource));
    states.clear();
    states.putAll(node.resources());
    states.put(resource, changed);
    nodes.put(node.name(), node.withResources(states));
    return resource + " on " + node.name() + " is " + changed;
  }
}
