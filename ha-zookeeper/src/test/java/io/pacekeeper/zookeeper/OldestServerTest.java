package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Companion;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code ci/oldest-zookeeper} runs this with a server that lacks the requests of later versions.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "pacekeeper.serverJars", matches = ".+")
class OldestServerTest {
  private static final ChangeNote NOTE = new ChangeNote("ann", "a test", Instant.EPOCH);
  private static final char[] PASSWORD = "secret".toCharArray();

  @Test
  void rolesAreGrantedAndRevoked(@TempDir Path folder) throws Exception {
    int port = Ports.reserve();
    String servers = "127.0.0.1:" + port;
    try (ChildJvm server = start(folder, port)) {
      ZooKeeperNode.builder(servers)
          .cluster("shop")
          .node("node1")
          .companion(Companion.OFF)
          .credentials("shop", PASSWORD)
          .joinTimeout(Duration.ofMinutes(2))
          .join()
          .close();
      try (ZooKeeperClusterClient client =
          ZooKeeperClusterClient.builder(servers)
              .cluster("shop")
              .credentials("shop", PASSWORD)
              .connect()) {
        ClusterAccess access = client.access();

        access.grant(Role.ADMIN, "ann", PASSWORD, NOTE);
        access.revoke("ann", NOTE);

        assertThatThrownBy(() -> access.revoke("shop", NOTE)).hasMessageContaining("lock you out");
        assertThatThrownBy(() -> access.grant(Role.ADMIN, "x509:CN=ann", null, NOTE))
            .hasMessageStartingWith("the ZooKeeper servers do not support x509");
      }
      assertThat(server.process().isAlive()).isTrue();
    }
  }

  /** The embedded server needs a later version. */
  private static ChildJvm start(Path folder, int port) throws IOException {
    Path configuration = folder.resolve("zoo.cfg");
    Files.write(
        configuration,
        List.of(
            "dataDir=" + folder.resolve("data"),
            "clientPort=" + port,
            "clientPortAddress=127.0.0.1",
            "admin.enableServer=false"));
    String classPath =
        System.getProperty("pacekeeper.serverJars")
            + File.pathSeparator
            + System.getProperty("java.class.path");
    return ChildJvm.startOn(
        classPath, folder.resolve("out"), ZooKeeperServerMain.class, configuration.toString());
  }
}
