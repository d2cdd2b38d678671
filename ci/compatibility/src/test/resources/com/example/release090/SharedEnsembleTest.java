package com.example.release090;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A path after the servers puts the clusters below that path. */
@Tag("slow")
class SharedEnsembleTest {
  @Test
  void aPathAndItsChrootReachTheSameCluster(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      String servers = server.connectString();
      try (HaNode node =
          ZooKeeperNode.builder(servers + "/prod")
              .cluster("shop")
              .node("node1")
              .companion(Companion.OFF)
              .shutdownHook(false)
              .startupDelay(Duration.ZERO)
              .resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
              .join()) {
        assertThat(node.awaitActive("ledger", Duration.ofMinutes(1))).isTrue();

        assertThatItReachesNode1(ZooKeeperCluster.builder(servers + "/prod"));
        assertThatItReachesNode1(ZooKeeperCluster.builder(servers).chroot("/prod/pacekeeper"));
      }
    }
  }

  private static void assertThatItReachesNode1(ZooKeeperCluster.Builder builder) {
    try (ZooKeeperCluster client = builder.cluster("shop").connect()) {
      assertThat(client.status().nodes()).extracting(NodeStatus::name).containsExactly("node1");
    }
  }
}
