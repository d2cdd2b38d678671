package io.pacekeeper.zookeeper.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerZnodesTest {
  @Test
  void nothingIsOpenIfAnotherNodeCreatesTheProtectedRootAtTheSameTime(@TempDir Path folder)
      throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      ZooKeeperOptions options =
          ZooKeeperOptions.of(server.connectString(), "shop")
              .withChroot("/")
              .withCredentials(Credentials.of("shop", "secret".toCharArray()));
      String root = options.paths().root();
      try (ZooKeeper client =
          new ZooKeeper(server.connectString(), 30_000, event -> {}) {
            @Override
            public void exists(String path, boolean watch, StatCallback callback, Object context) {
              if (path.equals(root)) {
                create(
                    root,
                    new byte[0],
                    Ids.CREATOR_ALL_ACL,
                    CreateMode.PERSISTENT,
                    (rc, created, ctx, name) -> {},
                    null);
              }
              super.exists(path, watch, callback, context);
            }
          }) {
        client.addAuthInfo("digest", "shop:secret".getBytes(UTF_8));
        CompletableFuture<Code> done = new CompletableFuture<>();

        AccessTracker access = new AccessTracker(options);
        new ContainerZnodes(options, access, new OpenClusterGuard(options, access, true))
            .ensure(client, outcome -> done.complete(outcome.code()));

        assertThat(done).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Code.OK);
        for (String container : options.paths().containers()) {
          assertThat(client.getACL(container, new Stat()))
              .as(container)
              .extracting(ACL::getId)
              .doesNotContain(Ids.ANYONE_ID_UNSAFE);
        }
      }
    }
  }
}
