package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import java.time.Duration;
import java.util.List;

/** Checks that the status warns of each host that stays off after a reboot by a fencing device. */
final class NoHostStaysOffInSilence {
  /**
   * How long to wait before the check, so that the fencing results are stored, and the session of a
   * node that died while fencing has expired.
   */
  private static final Duration SETTLED_AFTER = Duration.ofMinutes(2);

  private NoHostStaysOffInSilence() {}

  /**
   * Checks the status. Call this after fencing has ended, and before the test switches a host on.
   */
  static void check(SimulatedCluster cluster) {
    if (cluster.options().fencingOptions().action() != FencingAction.REBOOT
        || hostsWithoutPower(cluster).isEmpty()) {
      return;
    }
    cluster.runFor(SETTLED_AFTER);
    // Wait longer while fencing is pending, because a new DC may have begun the reboot again.
    for (int i = 0; i < 2 && !silent(cluster).isEmpty() && cluster.isFencingPending(); i++) {
      cluster.runFor(SETTLED_AFTER);
    }
    if (!silent(cluster).isEmpty()) {
      throw new AssertionError(
          "NoHostStaysOffInSilence: %s is off, and the status has %s"
              .formatted(silent(cluster), cluster.shownStatus().warnings()));
    }
  }

  private static List<String> silent(SimulatedCluster cluster) {
    List<Warning> warnings = cluster.shownStatus().warningDetails();
    return hostsWithoutPower(cluster).stream()
        .filter(node -> warnings.stream().noneMatch(one -> saysOff(one, node)))
        .toList();
  }

  private static List<String> hostsWithoutPower(SimulatedCluster cluster) {
    return cluster.nodes().stream()
        .map(SimulatedNode::name)
        .filter(node -> !cluster.power().isOn(node))
        .toList();
  }

  private static boolean saysOff(Warning warning, String node) {
    return node.equals(warning.node())
        && (warning.text().contains("its host is off") || warning.text().contains("may be off"));
  }
}
