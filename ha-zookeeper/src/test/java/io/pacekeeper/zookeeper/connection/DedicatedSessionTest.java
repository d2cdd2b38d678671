package io.pacekeeper.zookeeper.connection;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DedicatedSessionTest {
  @Test
  void itConnectsToAServerThatWasWiped(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper before = new EmbeddedZooKeeper(folder.resolve("before"));
        EmbeddedZooKeeper wiped = new EmbeddedZooKeeper(folder.resolve("wiped"))) {
      before.start();
      wiped.start();
      try (TcpProxy address = new TcpProxy(before.connectString());
          DedicatedSession session =
              new DedicatedSession(
                  ZooKeeperOptions.of(address.connectString(), "shop")
                      .withSessionTimeout(ofSeconds(4)))) {
        session
            .await(System.nanoTime() + ofSeconds(30).toNanos())
            .create("/old", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        address.redirect(wiped.connectString());
        address.cut();
        await().atMost(ofSeconds(30)).until(() -> session.connected() == null);

        ZooKeeper again = session.await(System.nanoTime() + ofSeconds(30).toNanos());
        assertThat(again).isNotNull();
        assertThat(again.exists("/old", false)).isNull();
      }
    }
  }
}
