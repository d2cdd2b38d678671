package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Resource;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShardCommandTest {
  @Test
  void oneShardIsMovedRestartedCleanedUpAndExplained(@TempDir Path folder) throws Exception {
    Resource tenant = Resource.whileOpen("tenant", shard -> () -> {}).shards(16).build();
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(tenant))) {
      await()
          .atMost(ShopCluster.TIMEOUT)
          .until(() -> shop.done("resource", "status").contains("16 of 16 started (shards)"));
      shop.done("resource", "move", "tenant:7", "node2", "--sticky", "--wait");
      assertThat(shop.done("resource", "restart", "tenant:7")).contains("tenant:7 was restarted");
      assertThat(shop.done("resource", "status", "tenant")).contains("tenant:7  Started node2");
      assertThat(shop.done("resource", "explain", "tenant:7"))
          .contains("tenant:7 is on node2 and stays there");
      assertThat(shop.done("constraint", "list")).contains("tenant:7");
      assertThat(shop.done("resource", "cleanup", "tenant:7")).contains("no failure to forget");
      assertThat(shop.done("resource", "clear", "tenant:7")).contains("removed cli-prefer-tenant");
      assertThat(shop.refused("resource", "meta", "tenant", "clone-max=32")).contains("from = OLD");
    }
  }
}
