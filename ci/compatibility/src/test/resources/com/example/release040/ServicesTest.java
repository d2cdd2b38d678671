package com.example.release040;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Shards, checkpoints, peers and a deployment. */
@HaCluster(nodes = 2)
class ServicesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @HaResource(value = "tenant", checkpoints = true)
  @Shards(4)
  static class Tenants {
    final List<String> found = new CopyOnWriteArrayList<>();

    @Start
    public void open(Activation shard) {
      if (shard.owns("acme")) {
        String offset = shard.checkpoints().get("offset").orElse("none");
        shard.checkpoints().save("offset", "42");
        found.add(offset);
      }
    }

    @Stop
    public void close(Activation shard) {}
  }

  @Test
  void theNextOwnerOfAKeyGetsItsCheckpoints(TestCluster cluster) {
    Tenants tenants = new Tenants();
    cluster.start(node -> node.resource(tenants).attribute("address", "shop.example.com"));
    HaNode node = cluster.node("node1");
    cluster.await(() -> node.locateAll("tenant").size() == 4);
    ShardOwner first = node.ownerOf("tenant", "acme").orElseThrow();
    assertThat(first.shard()).isEqualTo(ShardOwner.shardOf("acme", 4)).isZero();
    assertThat(first.address()).isEqualTo("shop.example.com");

    String other = first.local() ? "node2" : "node1";
    cluster.admin().move("tenant:0", other).sticky().applyAndWait(MINUTE);
    cluster.await(
        () -> node.ownerOf("tenant", "acme").filter(it -> it.node().equals(other)).isPresent());
    assertThat(tenants.found).containsExactly("none", "42");

    cluster.admin().disable("tenant").applyAndWait(MINUTE);
    cluster.admin().resetCheckpoints("tenant").apply();
    cluster.admin().enable("tenant").applyAndWait(MINUTE);
    assertThat(tenants.found).containsExactly("none", "42", "none");
  }

  @Test
  void aDeploymentChangesTheNumberOfShards(TestCluster cluster) {
    cluster.start(node -> node.resource(service("tenant").shards(2).build()));
    cluster.await(() -> cluster.node("node1").locateAll("tenant").size() == 2);

    cluster.rollOut(node -> node.resource(service("tenant").shards(6, 2).build()));

    cluster.await(() -> cluster.node("node1").locateAll("tenant").size() == 6);
  }

  @Test
  void peersKeepAServiceWithoutTheStore(TestCluster cluster) {
    cluster.start(
        node ->
            node.peerPort(0)
                .peerBindAddress("127.0.0.1")
                .outageLimit(Duration.ofMinutes(5))
                .resource(service("ledger").build()));
    HaNode node = cluster.node(cluster.awaitActive("ledger"));
    cluster.await(() -> node.localStatus().survivesOutage());
    Activation ledger = node.activation("ledger").orElseThrow();

    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(MINUTE);

    assertThat(ledger.isValid()).isTrue();
    assertThat(ledger.runsOnPromises()).isTrue();
    assertThat(node.localStatus().peers().witnesses()).hasSize(1);
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }
}
