package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Companion;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.zookeeper.fixture.ServerOfVersion;
import java.nio.file.Path;
import java.time.Instant;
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
    ServerOfVersion server = new ServerOfVersion(folder);
    server.start();
    try {
      ZooKeeperNode.builder(server.connectString())
          .cluster("shop")
          .node("node1")
          .companion(Companion.OFF)
          .credentials("shop", PASSWORD)
          .join()
          .close();
      try (ZooKeeperClusterClient client =
          ZooKeeperClusterClient.builder(server.connectString())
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
    } finally {
      server.stop();
    }
  }
}
