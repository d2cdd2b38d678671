package com.example.release070;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link Directory} on ZooKeeper. */
class DirectoryTest {
  @Test
  void aClientFollowsAService(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      String servers = server.connectString();
      try (HaNode node = Directory.join(ZooKeeperNode.builder(servers));
          ZooKeeperCluster client = ZooKeeperCluster.builder(servers).cluster("shop").connect()) {
        Directory.follow(node, client::locate, client::addListener);
      }
    }
  }
}
