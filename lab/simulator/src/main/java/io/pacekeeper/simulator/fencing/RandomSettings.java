package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import java.time.Duration;
import java.util.List;

/**
 * Draws clusters in which the session, the lease, the companion and the device end in any order.
 */
final class RandomSettings {
  private RandomSettings() {}

  /** Returns production's defaults for nodes that register a device. */
  static SimulationOptions defaults(SeededRandom random) {
    SimulationOptions usual = SimulationOptions.defaults(List.of());
    return options(
        random,
        usual.lease(),
        usual.lease().sessionForDevices(),
        usual.drift(),
        usual.fencingOptions(),
        Duration.ZERO);
  }

  /** Returns any lease, with a session from half to twice as long. */
  static SimulationOptions any(SeededRandom random) {
    long lease = random.pick(List.of(5_000, 10_000, 20_000, 30_000));
    return options(
        random,
        LeaseOptions.ofLength(Duration.ofMillis(lease)),
        Duration.ofMillis(random.between(lease / 2, 2 * lease)),
        random.pick(List.of(0.0, 0.005, 0.045)),
        new FencingOptions(
            random.chance(0.8) ? FencingAction.REBOOT : FencingAction.OFF,
            Duration.ofSeconds(random.pick(List.of(20, 45, 60))),
            random.pick(List.of(2, 4)),
            random.chance(0.5),
            Duration.ZERO,
            /* startup= */ true),
        Duration.ofSeconds(random.pick(List.of(0, 0, 5))));
  }

  private static SimulationOptions options(
      SeededRandom random,
      LeaseOptions lease,
      Duration session,
      double drift,
      FencingOptions fencing,
      Duration delay) {
    SimulationOptions usual = SimulationOptions.defaults(List.of());
    int nodes = random.pick(List.of(2, 3, 3, 4));
    return new SimulationOptions(
        nodes,
        SimulatedResources.plain(3),
        lease,
        usual.maxLease(),
        session,
        usual.servers(),
        drift,
        usual.resync(),
        usual.startupDelay(),
        usual.companion(),
        usual.noQuorumPolicy(),
        usual.clusterDelay(),
        devices(random, delay),
        fencing,
        usual.transition(),
        usual.placement());
  }

  /** Returns a management board, two power strips, or the board with the strips as second level. */
  private static FencingDefinition devices(SeededRandom random, Duration delay) {
    FencingDeviceDefinition board = FencingDeviceDefinition.builder("ipmi").delayMax(delay).build();
    FencingDeviceDefinition a = FencingDeviceDefinition.builder("pdu-a").build();
    FencingDeviceDefinition b = FencingDeviceDefinition.builder("pdu-b").delayMax(delay).build();
    return switch (random.below(4)) {
      case 0 ->
          FencingDefinition.of(
              List.of(a, b),
              List.of(FencingTopology.forNodesLike("node.*").level("pdu-a", "pdu-b")));
      case 1 ->
          FencingDefinition.of(
              List.of(board, a, b),
              List.of(
                  FencingTopology.forNodesLike("node.*").level("ipmi").level("pdu-a", "pdu-b")));
      default -> FencingDefinition.of(List.of(board), List.of());
    };
  }
}
