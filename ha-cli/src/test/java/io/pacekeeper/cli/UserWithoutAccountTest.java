package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the name of the JVM's user")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the user id comes from /proc")
@Tag("slow")
class UserWithoutAccountTest {
  @Test
  void theHistoryNamesTheUserIdForCommandsAndForPrograms(@TempDir Path folder) throws IOException {
    String name = System.setProperty("user.name", "?");
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      Map<String, String> store = Map.of("PACEKEEPER_STORE", server.connectString());

      PkCall.pk(store, "cluster", "setup", "shop", "node1");
      try (ZooKeeperCluster cluster = ZooKeeperCluster.builder(server.connectString()).connect()) {
        cluster.admin().clusterMaintenance().apply();
      }

      assertThat(PkCall.pk(store, "history").out())
          .containsPattern("\\s%s[ @]".formatted(Files.getAttribute(folder, "unix:uid")))
          .doesNotContain("?");
    } finally {
      System.setProperty("user.name", name);
    }
  }
}
