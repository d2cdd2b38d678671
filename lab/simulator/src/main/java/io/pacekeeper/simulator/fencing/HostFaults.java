package io.pacekeeper.simulator.fencing;

import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedCompanion;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.invariant.Happening;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Breaks hosts and JVMs, and repairs them. A host that is not broken restarts its JVM. */
final class HostFaults {
  /** How a node is lost. */
  enum Kind {
    /** The JVM and its companion stand still. A reboot helps. */
    HOST_FREEZES,
    /** Only the JVM stands still. */
    JVM_HANGS,
    /** Nothing runs on the host until it is repaired. */
    HOST_DIES,
    /** The JVM and its companion do not reach the store, and no new JVM does. */
    CUT_OFF,
    JVM_CRASHES,
    LEAVES
  }

  private static final long UNTIL_REPAIRED = Duration.ofDays(1).toNanos();

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final Set<String> broken = new HashSet<>();

  HostFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    cluster.supervise(false);
    cluster
        .history()
        .keep((happening, world) -> {
          if (happening instanceof Happening.ProcessEnded ended) {
            restartLater(world.nodeOf(ended.process()));
          }
        });
  }

  private void restartLater(String node) {
    cluster
        .queue()
        .after(
            random.logBetween(Duration.ofMillis(500).toNanos(), Duration.ofMinutes(1).toNanos()),
            () -> {
              if (!broken.contains(node)) {
                cluster.node(node).start();
              }
            });
  }

  void strike(String node, Kind kind) {
    SimulatedProcess jvm = cluster.node(node).process();
    if (jvm == null) {
      return;
    }
    cluster.happen(new Happening.Fault(node + ": " + kind));
    switch (kind) {
      case HOST_FREEZES -> {
        companions(node).forEach(SimulatedCompanion::pause);
        jvm.pause();
      }
      case JVM_HANGS -> jvm.pause();
      case HOST_DIES -> {
        broken.add(node);
        cluster.powerOff(node, "a defect");
      }
      case CUT_OFF -> {
        broken.add(node);
        jvm.layer().breakConnection(0, 0, 0, UNTIL_REPAIRED);
        companions(node).forEach(one -> one.layer().breakConnection(0, 0, 0, UNTIL_REPAIRED));
      }
      case JVM_CRASHES -> cluster.node(node).kill();
      case LEAVES -> cluster.node(node).leave();
    }
  }

  /** Sets whether a supervisor restarts the JVM of a node before the node is repaired. */
  void restartJvmOf(String node, boolean restarts) {
    if (restarts) {
      broken.remove(node);
    } else {
      broken.add(node);
    }
  }

  /** Silences the store's server that a node uses. The node takes a while to find another one. */
  void silenceServerOf(String node) {
    SimulatedProcess jvm = cluster.node(node).process();
    if (jvm != null) {
      long lease = cluster.options().lease().length().toNanos();
      cluster.happen(new Happening.Fault("the server of " + node + " is silent"));
      jvm.layer()
          .breakConnection(
              0,
              0,
              lease / 4,
              random.between(lease / 4, random.chance(0.7) ? lease / 2 : 2 * lease));
    }
  }

  /** Returns whether a node cannot take part until it is repaired or rebooted. */
  boolean isStruck(String node) {
    SimulatedProcess jvm = cluster.node(node).process();
    return broken.contains(node) || (jvm != null && jvm.timeline().isPaused());
  }

  /** Ends the faults of a node, but does not switch its host on. */
  void repair(String node) {
    cluster.happen(new Happening.Fault(node + " is repaired"));
    broken.remove(node);
    for (SimulatedCompanion companion : companions(node)) {
      companion.layer().makeReachable();
      companion.resume();
    }
    SimulatedProcess jvm = cluster.node(node).process();
    if (jvm != null) {
      jvm.layer().makeReachable();
      jvm.resume(random.chance(0.5));
    }
    cluster.node(node).start();
  }

  private List<SimulatedCompanion> companions(String node) {
    return cluster.companions().stream()
        .filter(one -> cluster.nodeOf(one.name()).equals(node))
        .toList();
  }
}
