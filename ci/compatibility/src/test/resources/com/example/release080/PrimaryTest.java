package com.example.release080;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A test follows the primary of a {@link Store}. */
@HaCluster(nodes = 3)
class PrimaryTest {
  @Test
  void aReplicaTakesOverAtTheThirdFailure(TestCluster cluster) {
    cluster.start(node -> node.resource(Store.monitoredAs(Role.PROMOTED)));
    String sick = cluster.awaitPrimary("store");

    for (int i = 0; i < 3; i++) {
      assertThat(cluster.awaitPrimary("store")).isEqualTo(sick);
      cluster.failMonitor("store", sick);
    }

    cluster.awaitPrimaryMove("store", sick);
    cluster.assertAtMostOneActive();
  }

  @Test
  void aDeviceSwitchesALostPrimaryOff(TestCluster cluster) {
    cluster.start(
        node ->
            node.resource(Store.monitoredAs(Role.PROMOTED))
                .fencingDevice(
                    FencingDeviceDefinition.builder("power").build(),
                    host -> FencingResult.succeeded()));
    cluster.switchOffFencedNodes();
    String lost = cluster.awaitPrimary("store");
    cluster.advance(Duration.ofSeconds(30));

    cluster.cutOff(lost);
    cluster.awaitPrimaryMove("store", lost);
    cluster.advance(Duration.ofMinutes(1));

    // Throws for a node that still runs.
    cluster.restart(lost);
    cluster.assertAtMostOneActive();
  }

  @Test
  void theStatusMarksAPrimaryWithoutAMonitor(TestCluster cluster) {
    cluster.start(node -> node.resource(Store.monitoredAs(Role.UNPROMOTED)));
    String primary = cluster.awaitPrimary("store");
    cluster.advance(Duration.ofSeconds(5));

    assertThat(cluster.node(primary).status().resources().get(0).active())
        .filteredOn(Activity::unmonitoredPrimary)
        .extracting(Activity::node)
        .containsExactly(primary);
  }
}
