package com.example.release030;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on ZooKeeper, and a tool that is no node. */
class RealNodeTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void theNodeAndAToolAdministerTheCluster(@TempDir Path folder) {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (HaNode node =
              ZooKeeperNode.builder(servers)
                  .cluster("shop")
                  .node("node1")
                  .warmup(false)
                  .companion(Companion.OFF)
                  .startupDelay(Duration.ZERO)
                  .shutdownHook(false)
                  .resource(new Service.Ledger())
                  .join();
          ZooKeeperClusterClient tool =
              ZooKeeperClusterClient.builder(servers).cluster("shop").connect()) {
        await().atMost(MINUTE).until(() -> node.locate("ledger").isPresent() && isHealthy(node));
        assertThat(node.connectionProblem()).isEmpty();
        assertThat(node.joinProblem()).isEmpty();

        node.admin().disable("ledger").applyAndWait(MINUTE);
        assertThat(node.isActive("ledger")).isFalse();
        tool.admin().enable("ledger").ofEverybody().applyAndWait(MINUTE);
        assertThat(node.isActive("ledger")).isTrue();

        ClusterPage.builder(servers)
            .cluster("shop")
            .host("shop.example.com")
            .trustedProxy("192.0.2.0/24")
            .build()
            .close();
      }
    }
  }

  @Test
  void aDeviceSwitchesItsTargetUnlessItSaysOtherwise() {
    FencingDevice device = target -> FencingResult.succeeded("off");

    assertThat(device.fixedHost()).isEmpty();
    assertThat(device.isHeuristic()).isFalse();
  }

  private static boolean isHealthy(HaNode node) {
    return node.recentStatus().map(ClusterStatus::health).orElse(null)
        == ClusterStatus.Health.HEALTHY;
  }
}
