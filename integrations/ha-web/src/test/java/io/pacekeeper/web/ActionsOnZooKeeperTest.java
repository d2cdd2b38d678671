package io.pacekeeper.web;

import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ActionsOnZooKeeperTest extends ActionsContract {
  private EmbeddedZooKeeper zooKeeper;

  @Override
  void createStore(Path folder) {
    zooKeeper = new EmbeddedZooKeeper(folder);
    zooKeeper.start();
  }

  @Override
  NodeBuilder<?> node() {
    return ZooKeeperNode.builder(address())
        .credentials("shop", Shop.password("shop").toCharArray());
  }

  @Override
  void admit(AccessDocument.Role role, String user) {
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(address())
            .cluster("shop")
            .credentials("shop", Shop.password("shop").toCharArray())
            .connect()) {
      client.access().grant(role, user, Shop.password(user).toCharArray(), Shop.NOTE);
    }
  }

  @Override
  String address() {
    return zooKeeper.connectString();
  }

  @Override
  void stopStore() {
    zooKeeper.stop();
  }

  @Override
  void startStore() {
    zooKeeper.start();
  }

  @Override
  void closeStore() {
    zooKeeper.close();
  }
}
