package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The example of the page about the owners of keys. */
@HaCluster(nodes = 1)
class ShardOwnersPageTest {
  private record Tenants(Activation shard) implements AutoCloseable {
    @Override
    public void close() {}
  }

  private static Optional<String> address(HaNode node) {
    Optional<ShardOwner> owner = node.ownerOf("tenants", "acme");
    return owner.map(ShardOwner::address);
  }

  @Test
  void aKeyFindsTheAddressOfItsShard(TestCluster cluster) {
    cluster.start(builder -> {
      builder.resource(Resource.whileOpen("tenants", Tenants::new).shards(64).build());
      builder.attribute("address", "http://host1:8080");
    });
    HaNode node = cluster.node("node1");
    cluster.await(() -> address(node).isPresent());

    assertThat(address(node)).contains("http://host1:8080");
  }
}
