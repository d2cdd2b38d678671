package com.example.release080;

import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@link EarlyClient} on ZooKeeper. */
@Tag("slow")
class EarlyClientTest {
  @Test
  void aClientStartsBeforeItsCluster(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      String servers = server.connectString();
      try (ZooKeeperCluster client = ZooKeeperCluster.builder(servers).cluster("shop").start()) {
        EarlyClient.hearOfThePrimary(
            ZooKeeperNode.builder(servers), client::addListener, client::removeListener);
      }
    }
  }
}
