package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the page about the owners of keys promises. */
@HaCluster(nodes = 3)
class ShardOwnersTest {
  private static final Duration A_WHILE = Duration.ofSeconds(5);
  private static final List<String> KEYS = IntStream.range(0, 50).mapToObj(i -> "t" + i).toList();

  private final List<Activation> active = new CopyOnWriteArrayList<>();

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          active.add(activation);
          return () -> active.remove(activation);
        });
  }

  private Consumer<NodeBuilder<?>> release(int version, int shards) {
    return node ->
        node.application("shop", version).resource(service("tenants").shards(shards).build());
  }

  /** Starts 8 shards, and returns a further node, which lacks their code. */
  private HaNode gateway(TestCluster cluster) {
    cluster.start(release(1, 8));
    HaNode gateway = cluster.node(cluster.addNode(node -> node.application("gateway", 1)));
    cluster.advance(A_WHILE);
    return gateway;
  }

  private void assertTrueOwners(HaNode asked, String id, int shards) {
    for (String key : KEYS) {
      ShardOwner owner = asked.ownerOf(id, key).orElseThrow();
      assertThat(owner.shard()).isEqualTo(ShardOwner.shardOf(key, shards));
      assertThat(owner.local()).isEqualTo(owner.node().equals(asked.name()));
      assertThat(active)
          .filteredOn(one -> one.resource().equals("tenants") && one.owns(key))
          .extracting(Activation::fencingToken)
          .containsExactly(owner.fencingToken());
      assertThat(asked.locateAll(id))
          .anyMatch(one -> one.instance() == owner.shard() && one.node().equals(owner.node()));
    }
  }

  @Test
  void everyNodeKnowsTheOwnersAndFollowsAFailover(TestCluster cluster) {
    HaNode gateway = gateway(cluster);
    cluster.nodes().forEach(node -> assertTrueOwners(cluster.node(node), "tenants", 8));
    String lost = gateway.ownerOf("tenants", "acme").orElseThrow().node();

    cluster.crash(lost);
    cluster.advance(Duration.ofMinutes(1));

    assertTrueOwners(gateway, "tenants", 8);
    assertThat(gateway.ownerOf("tenants", "acme").orElseThrow().node()).isNotEqualTo(lost);
  }

  @Test
  void theAddressOfTheApplicationWinsOverThatOfAFramework(TestCluster cluster) {
    HaNode gateway = gateway(cluster);
    HaNode owner = cluster.node(gateway.ownerOf("tenants", "acme").orElseThrow().node());

    for (String attribute : List.of("web-address", "address")) {
      owner.attribute(attribute, "by " + attribute);
      cluster.advance(A_WHILE);

      assertThat(gateway.ownerOf("tenants", "acme").map(ShardOwner::address))
          .contains("by " + attribute);
    }
  }

  @Test
  void anAddressThatARealNodeRefusesIsRefusedInATest(TestCluster cluster) {
    HaNode node = gateway(cluster);

    assertThatThrownBy(() -> node.attribute("address", "x".repeat(129)))
        .hasMessageContaining("at most 128 characters");
  }

  @Test
  void withoutTheStoreANodeAnswersUntilItStopsItsOwnServices(TestCluster cluster) {
    gateway(cluster);
    HaNode asked = cluster.node("node2");

    cluster.cutOff("node2");
    cluster.advance(A_WHILE);
    assertTrueOwners(asked, "tenants", 8);

    cluster.advance(Duration.ofSeconds(10));
    assertThat(KEYS).allMatch(key -> asked.ownerOf("tenants", key).isEmpty());

    cluster.reconnect("node2");
    cluster.advance(Duration.ofMinutes(1));
    assertTrueOwners(asked, "tenants", 8);
  }

  @Test
  void stoppedAndUnknownShardsHaveNoOwner(TestCluster cluster) {
    HaNode gateway = gateway(cluster);
    List<Activation> former = List.copyOf(active);

    cluster.admin().disable("tenants").apply();
    cluster.advance(A_WHILE);

    assertThat(gateway.ownerOf("tenants", "acme")).isEmpty();
    assertThat(gateway.ownerOf("absent", "acme")).isEmpty();
    assertThat(former).hasSize(8).noneMatch(one -> one.owns("acme"));
  }

  @Test
  void theNumberInForceCountsWhateverTheCodeOfANodeDeclares(TestCluster cluster) {
    HaNode gateway = gateway(cluster);

    HaNode refused = cluster.node(cluster.addNode(release(1, 5)));
    cluster.advance(A_WHILE);
    assertTrueOwners(refused, "tenants", 8);

    cluster.addNode(
        node -> node.application("shop", 2).resource(service("tenants").shards(5, 8).build()));
    cluster.advance(A_WHILE);
    assertTrueOwners(gateway, "tenants", 5);
    assertTrueOwners(cluster.node("node1"), "tenants", 5);
  }

  @Test
  void aServiceWithoutShardsIsRefusedUnlessItIsAboutToGetThem(TestCluster cluster) {
    cluster.start(node -> node.application("shop", 1).resource(service("tenants").build()));
    cluster.advance(A_WHILE);
    assertThatThrownBy(() -> cluster.node("node1").ownerOf("tenants", "acme"))
        .hasMessage(
            "resource tenants has no shards, so it owns no keys: declare @Shards, or use locate");

    HaNode next = cluster.node(cluster.addNode(release(1, 8)));
    cluster.advance(A_WHILE);

    assertThat(next.ownerOf("tenants", "acme")).isEmpty();
  }

  @Test
  void aGroupOfShardsIsFoundByItsName(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("cache").group("stack", 1).shards(4).build())
            .resource(service("tenants").group("stack", 2).shards(4).build()));
    cluster.advance(A_WHILE);
    HaNode asked = cluster.node("node2");
    assertTrueOwners(asked, "stack", 4);

    cluster.cutOff("node2");
    cluster.advance(A_WHILE);

    assertTrueOwners(asked, "stack", 4);
  }
}
