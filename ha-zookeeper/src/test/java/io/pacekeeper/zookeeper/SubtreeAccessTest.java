package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubtreeAccessTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int LEAVES = 450;

  /** The paths of the requests that each cost a round trip of their own. */
  private final List<String> awaited = new ArrayList<>();

  private EmbeddedZooKeeper server;
  private ZooKeeper client;

  @SuppressWarnings("try") // ZooKeeper's close throws InterruptedException.
  private final class CountingClient extends ZooKeeper {
    CountingClient() throws IOException {
      super(server.connectString(), 30_000, event -> {});
    }

    @Override
    public List<ACL> getACL(String path, Stat stat) throws KeeperException, InterruptedException {
      awaited.add(path);
      return super.getACL(path, stat);
    }

    @Override
    public List<String> getChildren(String path, boolean watch)
        throws KeeperException, InterruptedException {
      awaited.add(path);
      List<String> children = new ArrayList<>(super.getChildren(path, watch));
      children.add("deleted-meanwhile");
      return children;
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    client = new CountingClient();
    List<Op> tree = new ArrayList<>(List.of(create("/shop"), create("/shop/jobs")));
    IntStream.range(0, LEAVES).forEach(i -> tree.add(create("/shop/jobs/" + i)));
    client.multi(tree);
  }

  private static Op create(String path) {
    return Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    server.close();
  }

  @Test
  void itReadsEveryListButWaitsOnlyForTheChildrenOfParents() throws Exception {
    client.setACL("/shop/jobs/7", Ids.READ_ACL_UNSAFE, -1);

    Map<String, List<ACL>> lists = SubtreeAccess.read(client, "/shop", TIMEOUT);

    assertThat(lists).hasSize(LEAVES + 2).containsEntry("/shop/jobs/7", Ids.READ_ACL_UNSAFE);
    assertThat(lists.keySet()).startsWith("/shop", "/shop/jobs");
    assertThat(awaited).containsExactly("/shop", "/shop/jobs");
  }

  @Test
  void aMissingRootIsAnError() {
    assertThatThrownBy(() -> SubtreeAccess.read(client, "/other", TIMEOUT))
        .isInstanceOf(KeeperException.NoNodeException.class);
  }
}
