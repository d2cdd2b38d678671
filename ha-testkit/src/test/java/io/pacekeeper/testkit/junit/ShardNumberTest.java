package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The number of shards changes only on request, and no key has two owners meanwhile. */
@HaCluster(nodes = 3)
@Tag("slow")
class ShardNumberTest {
  private static final Duration A_WHILE = Duration.ofSeconds(40);
  private static final List<String> KEYS = IntStream.range(0, 50).mapToObj(i -> "t" + i).toList();

  private final List<Activation> active = new CopyOnWriteArrayList<>();
  private final List<String> ownedTwice = new CopyOnWriteArrayList<>();
  private TestCluster cluster;

  @BeforeEach
  void take(TestCluster given) {
    cluster = given;
  }

  @ParameterizedTest
  @CsvSource({"1,0", "2,0", "2,4"})
  void anotherNumberIsRefusedWithTheRemedy(int version, int from) {
    start(release(1, 6, 0));
    cluster.rollOut(release(version, 9, from));

    assertShards(6);
    assertThat(status().health()).isEqualTo(Health.DEGRADED);
    assertThat(status().toText())
        .contains("tenant keeps its 6 shards", "@Shards(value = 9, from = 6)");
  }

  @ParameterizedTest
  @CsvSource({"1,9", "2,9", "2,4"})
  void aReleaseThatNamesTheNumberInForceChangesIt(int version, int shards) {
    start(release(1, 6, 0));
    cluster.rollOut(release(version, shards, 6));

    assertShards(shards);
    assertThat(status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void theLossOfTheOnlyNewNodeDoesNotChangeTheNumberBack() {
    start(release(1, 6, 0));
    String canary = cluster.addNode(release(2, 9, 6));
    assertShards(9);
    assertThat(cluster.activeOn("tenant")).containsOnly(canary);

    cluster.crash(canary);
    cluster.advance(A_WHILE);

    assertShards(9);
    assertThat(status().toText()).contains("@Shards(value = 6, from = 9)");
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 9})
  void theNodesOfARefusedNumberKeepTheirShardsWhenTheNextVersionJoins(int next) {
    start(release(1, 6, 0));
    cluster.rollOut(release(1, 9, 0));
    assertShards(6);
    List<Activation> before = List.copyOf(active);

    cluster.addNode(release(2, next, 0));

    assertShards(6);
    assertThat(active).isEqualTo(before);
  }

  @Test
  void theNewShardsWaitForThoseOfANodeThatIsCutOff() {
    start(release(1, 6, 0));
    cluster.cutOff("node2");
    cluster.addNode(release(2, 9, 6));

    assertShards(9);
  }

  @Test
  void aGroupChangesItsNumberWhenAllMembersAsk() {
    start(group(1, cache().shards(6), tenant().shards(6)));
    cluster.rollOut(group(2, cache().shards(9), tenant().shards(9, 6)));
    assertShards(6);

    cluster.rollOut(group(3, cache().shards(9, 6), tenant().shards(9, 6)));
    assertShards(9);
  }

  @Test
  void aGroupWithTwoNumbersIsRefused() {
    assertThatThrownBy(() -> start(group(1, cache().shards(3), tenant().shards(6))))
        .hasMessageContaining("give all members the same number of shards");
  }

  @ParameterizedTest
  @CsvSource({"0,6,DEGRADED", "4,6,DEGRADED", "6,9,HEALTHY"})
  void checkpointsKeepTheNumberThroughAReleaseWithoutTheService(
      int from, int shards, Health health) {
    start(saving(1, 6, 0));
    drop(2);

    cluster.rollOut(saving(3, 9, from));

    assertShards(shards);
    assertThat(status().health()).isEqualTo(health);
  }

  @Test
  void aCanaryWithoutTheServiceDoesNotLetARefusedNumberIn() {
    start(saving(1, 6, 0));
    cluster.rollOut(saving(2, 9, 0));

    String canary = cluster.addNode(without(3));
    cluster.advance(A_WHILE);
    cluster.node(canary).close();

    assertShards(6);
    assertThat(status().toText()).contains("@Shards(value = 9, from = 6)");
  }

  @Test
  void shardsThatAreAddedAfterTheJoinKeepTheirNumber() {
    start(saving(1, 6, 0));

    for (String node : cluster.nodes()) {
      cluster.node(node).close();
      cluster.restart(node, without(2));
      cluster.advance(Duration.ofSeconds(2));
      cluster.node(node).add(tenant().shards(9).checkpoints().build());
    }

    assertShards(6);
  }

  @Test
  void checkpointsKeepTheNumberWhileTheServiceIsSingle() {
    start(saving(1, 6, 0));
    cluster.rollOut(node ->
        node.application("shop", 2)
            .resource(Resource.whileOpen("tenant", one -> () -> {}).build()));

    cluster.rollOut(saving(3, 9, 0));

    assertShards(6);
  }

  @Test
  void theNewestCheckpointsHaveTheNumber() {
    start(saving(1, 9, 0));
    cluster.rollOut(saving(2, 4, 9));
    drop(3);

    cluster.rollOut(saving(4, 9, 0));

    assertShards(4);
  }

  @Test
  void theNumberEndsWithTheCheckpoints() {
    start(saving(1, 6, 0));
    drop(2);
    cluster.admin().resetCheckpoints("tenant").apply();

    cluster.rollOut(saving(3, 9, 0));

    assertShards(9);
  }

  @Test
  void aMemberThatReturnsWithAnotherNumberDoesNotRenumberItsGroup() {
    start(group(1, cache().shards(6).checkpoints(), tenant().shards(6)));
    cluster.rollOut(release(2, 9, 6));

    cluster.rollOut(group(3, cache().shards(9).checkpoints(), tenant().shards(9)));
    assertShards(9);
    assertThat(cluster.activeOn("cache")).isEmpty();
    assertThat(status().toText()).contains("cache has 6, tenant has 9");

    cluster.rollOut(group(4, cache().shards(9, 6).checkpoints(), tenant().shards(9)));
    assertShards(9);
    assertThat(status().health()).isEqualTo(Health.HEALTHY);
  }

  private void drop(int version) {
    cluster.rollOut(without(version));
    cluster.advance(A_WHILE);
  }

  private static Consumer<NodeBuilder<?>> without(int version) {
    return node -> node.application("shop", version).resource(cache().build());
  }

  private Consumer<NodeBuilder<?>> saving(int version, int shards, int from) {
    return node ->
        node.application("shop", version)
            .resource(tenant().shards(shards, from).checkpoints().build());
  }

  private void start(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(A_WHILE);
  }

  private Consumer<NodeBuilder<?>> release(int version, int shards, int from) {
    return node ->
        node.application("shop", version).resource(tenant().shards(shards, from).build());
  }

  private static Consumer<NodeBuilder<?>> group(
      int version, Resource.Builder first, Resource.Builder second) {
    return node ->
        node.application("shop", version)
            .resource(first.group("unit", 1).build())
            .resource(second.group("unit", 2).build());
  }

  private static Resource.Builder cache() {
    return Resource.whileOpen("cache", shard -> () -> {});
  }

  private Resource.Builder tenant() {
    return Resource.whileOpen(
        "tenant",
        shard -> {
          active.add(shard);
          KEYS.stream().filter(key -> owners(key).size() > 1).forEach(ownedTwice::add);
          return () -> active.remove(shard);
        });
  }

  private List<Long> owners(String key) {
    return active.stream().filter(one -> one.owns(key)).map(Activation::fencingToken).toList();
  }

  private void assertShards(int number) {
    cluster.advance(A_WHILE);
    assertThat(ownedTwice).as("keys with two owners").isEmpty();
    assertThat(active).filteredOn(Activation::isValid).hasSize(number);
    HaNode asked = cluster.node("node1");
    for (String key : KEYS) {
      assertThat(owners(key))
          .containsExactly(asked.ownerOf("tenant", key).orElseThrow().fencingToken());
    }
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }
}
