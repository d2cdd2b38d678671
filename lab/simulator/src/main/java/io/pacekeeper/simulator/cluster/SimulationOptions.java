package io.pacekeeper.simulator.cluster;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.TransitionOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How large a simulated cluster is, and how its nodes are set.
 *
 * @param nodes how many nodes it has
 * @param resources what it runs
 * @param lease the lease of every node
 * @param maxLease the cluster's max-lease
 * @param sessionTimeout the store's session timeout
 * @param servers how many servers the store has
 * @param drift by how much the rate of a node's clock may differ from the true one
 * @param resync how often a node reads everything again
 * @param startupDelay how long a DC waits for other nodes when the cluster starts
 * @param companion whether each process has a companion
 * @param noQuorumPolicy what a node does that is cut off
 * @param clusterDelay how long a node may owe an answer
 * @param fencing the fencing devices
 * @param fencingOptions how they are used
 * @param transition how a transition is carried out
 * @param placement what capacity and health mean
 */
public record SimulationOptions(
    int nodes,
    SimulatedResources resources,
    LeaseOptions lease,
    Duration maxLease,
    Duration sessionTimeout,
    int servers,
    double drift,
    Duration resync,
    Duration startupDelay,
    Companion companion,
    NoQuorumPolicy noQuorumPolicy,
    Duration clusterDelay,
    FencingDefinition fencing,
    FencingOptions fencingOptions,
    TransitionOptions transition,
    SimulatedPlacement placement) {

  /** A limit would hide that a cluster does not come to rest by itself. */
  private static final int UNLIMITED_MOVES = 0;

  /** Three nodes, three resources and nothing unusual. */
  public static final SimulationOptions USUAL =
      new SimulationOptions(
          3,
          SimulatedResources.plain(3),
          LeaseOptions.ofLength(Duration.ofSeconds(4)),
          Duration.ofSeconds(10),
          Duration.ofSeconds(3),
          3,
          0.01,
          Duration.ofSeconds(10),
          Duration.ZERO,
          Companion.OFF,
          NoQuorumPolicy.STOP,
          ClusterOptions.DEFAULT_CLUSTER_DELAY,
          FencingDefinition.NONE,
          FencingOptions.DEFAULTS,
          TransitionOptions.DEFAULTS,
          SimulatedPlacement.NONE);

  public static SimulationOptions draw(SeededRandom random) {
    SimulatedPlacement placement = SimulatedPlacement.draw(random.fork());
    Duration length = Duration.ofMillis(random.pick(List.of(1_500, 3_000, 5_000, 8_000)));
    return new SimulationOptions(
        random.pick(List.of(2, 3, 3, 3, 4, 4, 5)),
        placement.counts()
            ? SimulatedResources.draw(random).taking(random.fork())
            : SimulatedResources.draw(random),
        LeaseOptions.ofLength(length),
        length.plusMillis(random.between(0, 4_000)),
        Duration.ofMillis(random.between(800, 6_000)),
        random.pick(List.of(1, 3, 3, 5)),
        random.pick(List.of(0.0, 0.005, 0.02, 0.045)),
        Duration.ofSeconds(random.pick(List.of(5, 10, 20))),
        Duration.ofMillis(random.pick(List.of(0, 0, 1_000))),
        random.pick(
            List.of(
                Companion.OFF,
                Companion.OFF,
                Companion.PREFERRED,
                Companion.PREFERRED,
                Companion.REQUIRED)),
        random.pick(
            List.of(
                NoQuorumPolicy.STOP,
                NoQuorumPolicy.STOP,
                NoQuorumPolicy.DEMOTE,
                NoQuorumPolicy.FREEZE,
                NoQuorumPolicy.SUICIDE)),
        Duration.ofSeconds(random.pick(List.of(2, 5, 60))),
        drawFencing(random),
        new FencingOptions(
            random.pick(List.of(FencingAction.OFF, FencingAction.REBOOT)),
            Duration.ofSeconds(5),
            4,
            random.chance(0.5),
            Duration.ZERO,
            /* startup= */ true),
        new TransitionOptions(
            random.pick(List.of(0, 0, 0, 1, 3)),
            random.pick(List.of(0, 0, 0, 2)),
            random.chance(0.3),
            Duration.ofSeconds(random.pick(List.of(0, 5))),
            UNLIMITED_MOVES,
            TransitionOptions.DEFAULT_MIGRATION_LIMIT,
            /* minMembers= */ 0),
        placement);
  }

  /** Returns a small cluster with companions and short leases, for many short histories. */
  public static SimulationOptions small(SeededRandom random) {
    Duration length = Duration.ofSeconds(3);
    return new SimulationOptions(
        3,
        SimulatedResources.plain(2 + random.below(2)),
        LeaseOptions.ofLength(length),
        length,
        length,
        3,
        USUAL.drift,
        USUAL.resync,
        Duration.ofMillis(200),
        Companion.PREFERRED,
        USUAL.noQuorumPolicy,
        length,
        USUAL.fencing,
        USUAL.fencingOptions,
        USUAL.transition,
        USUAL.placement);
  }

  /**
   * Returns a cluster without nodes, in which everything has its default.
   *
   * @param resources all that its nodes may come to declare
   */
  public static SimulationOptions defaults(List<ResourceDefinition> resources) {
    ClusterOptions cluster = ClusterOptions.DEFAULTS;
    return new SimulationOptions(
        0,
        new SimulatedResources(0, resources),
        NodeOptions.DEFAULTS.lease(),
        cluster.maxLease(),
        Duration.ofSeconds(30),
        USUAL.servers,
        0.0001, // Wall clocks drift with it, and have to stay close for hours.
        TimingOptions.DEFAULTS.resyncInterval(),
        TimingOptions.DEFAULTS.startupDelay(),
        Companion.PREFERRED,
        cluster.noQuorumPolicy(),
        cluster.clusterDelay(),
        FencingDefinition.NONE,
        cluster.fencing(),
        cluster.transition(),
        SimulatedPlacement.NONE);
  }

  /** Returns the same for resources that may be declared anyhow. */
  public SimulationOptions declaringAnything(SeededRandom random) {
    return with(nodes, SimulatedResources.anything(random, nodeNames()));
  }

  /** Returns the same with resources that migrate, get notifications, and more kinds of groups. */
  public SimulationOptions withAllFeatures(SeededRandom random) {
    return with(
        nodes,
        new SimulatedResources(
            resources.once(),
            RandomFeatures.addTo(resources.definitions(), List.of(), random),
            resources.contradictory()));
  }

  /** Returns the same for another number of nodes and other resources. */
  public SimulationOptions with(int otherNodes, SimulatedResources others) {
    return new SimulationOptions(
        otherNodes,
        others,
        lease,
        maxLease,
        sessionTimeout,
        servers,
        drift,
        resync,
        startupDelay,
        companion,
        noQuorumPolicy,
        clusterDelay,
        fencing,
        fencingOptions,
        transition,
        placement);
  }

  /** Returns no device, one for all nodes, one for one node, or two levels of two devices. */
  private static FencingDefinition drawFencing(SeededRandom random) {
    FencingDeviceDefinition all = FencingDeviceDefinition.builder("ipmi").build();
    FencingDeviceDefinition one = FencingDeviceDefinition.builder("ilo").hosts("node1").build();
    FencingDeviceDefinition power =
        FencingDeviceDefinition.builder("pdu").timeout(Duration.ofSeconds(2)).attempts(1).build();
    FencingTopology levels =
        FencingTopology.forNodesLike("node.*").level("ipmi").level("pdu", "ipmi");
    return switch (random.below(6)) {
      case 0, 1 -> FencingDefinition.of(List.of(all), List.of());
      case 2 -> FencingDefinition.of(List.of(one), List.of());
      case 3 -> FencingDefinition.of(List.of(all, power), List.of(levels));
      default -> FencingDefinition.NONE;
    };
  }

  /** Returns how long a session may take to end, and all devices to switch off and on. */
  Duration fencingTimeouts() {
    Duration calls =
        fencing.devices().values().stream()
            .map(device -> device.timeout().isZero() ? fencingOptions.timeout() : device.timeout())
            .reduce(Duration.ZERO, Duration::plus);
    // A quarter more, for margins and slow clocks.
    return calls.multipliedBy(2).plus(sessionTimeout).multipliedBy(5).dividedBy(4);
  }

  List<String> nodeNames() {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= nodes; i++) {
      names.add("node" + i);
    }
    return names;
  }

  /** Returns the resources that may run once and are no instances or members. */
  public List<String> resourceNames() {
    return resources.plainNames();
  }

  /** Returns those of which administrators change something. */
  public List<String> configurableNames() {
    List<String> names = new ArrayList<>(resourceNames());
    resources.definitions().stream()
        .map(ResourceDefinition::id)
        .filter(resources::isPromotable)
        .forEach(names::add);
    return names;
  }

  public ClusterOptions cluster() {
    return new ClusterOptions(
            /* symmetricCluster= */ true,
            /* maintenanceMode= */ false,
            /* stopAllResources= */ false,
            /* startFailureIsFatal= */ true,
            maxLease,
            fencingOptions,
            noQuorumPolicy,
            clusterDelay,
            ClusterOptions.DEFAULT_HISTORY_LIMIT,
            TransitionOptions.DEFAULTS,
            PlacementOptions.DEFAULTS,
            /* startFailureIsFinal= */ false)
        .withTransition(transition)
        .withPlacement(placement.options());
  }

  public ControllerOptions controller(
      String node, int process, Supplier<String> incarnations, List<ResourceDefinition> more) {
    return new ControllerOptions(
        node,
        "host-of-" + node,
        process,
        "0.1.0",
        incarnations,
        Stream.concat(resources.definitions().stream(), more.stream()).toList(),
        fencing,
        new NodeOptions(
            lease,
            ApplicationVersion.DEFAULT,
            new TimingOptions(
                Duration.ofSeconds(8),
                resync,
                startupDelay,
                TimingOptions.DEFAULTS.restartDelay(),
                TimingOptions.DEFAULTS.releaseTime()),
            4,
            JoinOptions.DEFAULTS,
            ImmutableSortedMap.of(),
            placement.capacity()));
  }
}
