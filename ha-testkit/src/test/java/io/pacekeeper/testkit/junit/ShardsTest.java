package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards as their application and its administrator see them. */
@Tag("slow")
@HaCluster(nodes = 3)
class ShardsTest {
  private static final int SHARDS = 24;
  private static final Duration PAST_THE_DELAY = Duration.ofSeconds(35);

  private final List<Integer> starts = new CopyOnWriteArrayList<>();
  private final Map<Integer, Activation> active = new ConcurrentHashMap<>();
  private final Set<Integer> broken = ConcurrentHashMap.newKeySet();
  private Duration stopTime = Duration.ZERO;
  private TestCluster cluster;

  @BeforeEach
  void take(TestCluster given) {
    cluster = given;
  }

  @Test
  void aNewNodeGetsItsShareAfterTheDelay() {
    start();
    cluster.addNode(this::release);
    cluster.advance(Duration.ofSeconds(25));
    assertThat(starts).as("moves within the delay").isEmpty();
    assertThat(node().explain("tenant").summary()).contains("a deployment may be under way");

    cluster.advance(Duration.ofSeconds(10));
    assertThat(starts).hasSize(6);
    assertThat(node().status().toText())
        .contains("24 of 24 started: 6 on node1, 6 on node2, 6 on node3, 6 on node4")
        .doesNotContain("tenant:");
  }

  @Test
  void onlyTheShardsOfALostNodeMove() {
    start();
    cluster.crash("node2");
    cluster.advance(PAST_THE_DELAY);
    assertThat(starts).hasSize(8);
    assertThat(shares()).containsExactly(12, 12);
  }

  @ParameterizedTest
  @CsvSource({
    "false,1,0,40",
    "false,1,5,40",
    "false,2,5,40",
    "true,1,0,24",
    "true,1,5,24",
    "true,2,5,24"
  })
  void aRolloutMovesAShardLessThanTwice(boolean newNames, int version, int priority, int moves) {
    start();
    Consumer<NodeBuilder<?>> next =
        node -> node.application("shop", version).resource(tenant().priority(priority).build());
    if (newNames) {
      cluster.rollOutWithNewNames(next);
    } else {
      cluster.rollOut(next);
    }
    cluster.advance(PAST_THE_DELAY);
    assertThat(shares()).containsExactly(8, 8, 8);
    assertThat(starts).hasSize(moves).hasSizeLessThan(2 * SHARDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aNodeOfAnotherReleaseWaitsLongerButNotForEver(int version) {
    start();
    cluster.addNode(
        node -> node.application("shop", version).resource(tenant().priority(5).build()));
    cluster.advance(Duration.ofMinutes(14));
    assertThat(starts).isEmpty();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(shares()).containsExactly(6, 6, 6, 6);
  }

  @Test
  void aRebalanceDoesNotWait() {
    start();
    cluster.addNode(this::release);
    assertThat(cluster.admin().rebalance(4).preview()).hasSize(4);
    cluster.admin().rebalance(100).apply();
    assertThat(shares()).containsExactly(6, 6, 6, 6);
    cluster.advance(PAST_THE_DELAY);
    assertThat(starts).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 1500, 2500, 4500, 8500})
  void aRebalanceThatOutlastsTheDelayMovesNoShardTwice(int millisLeft) {
    stopTime = Duration.ofSeconds(1);
    start();
    cluster.addNode(this::release);
    cluster.addNode(this::release);
    cluster.addNode(this::release);
    cluster.advance(Duration.ofSeconds(30).minusMillis(millisLeft));

    cluster.admin().rebalance(100).apply();
    cluster.advance(PAST_THE_DELAY);

    assertThat(shares()).containsExactly(4, 4, 4, 4, 4, 4);
    assertThat(starts).hasSize(12).doesNotHaveDuplicates();
  }

  @Test
  void aMovedShardStaysAndAnotherTakesItsPlace() {
    start();
    String from = owner("tenant:0");
    cluster.admin().move("tenant:0").apply();
    cluster.advance(PAST_THE_DELAY);
    assertThat(owner("tenant:0")).isNotEqualTo(from);
    assertThat(starts).hasSize(2);
    assertThat(shares()).containsExactly(8, 8, 8);
  }

  @Test
  void aStickyMoveBringsItsShardBackUntilItIsCleared() {
    start();
    cluster.admin().move("tenant:0", "node3").sticky().applyAndWait(PAST_THE_DELAY);
    cluster.crash("node3");
    cluster.advance(PAST_THE_DELAY);
    assertThat(shares()).containsExactly(12, 12);
    cluster.restart("node3");
    cluster.advance(Duration.ofSeconds(5));
    assertThat(owner("tenant:0")).isEqualTo("node3");
    assertThat(node().explain("tenant:0").toText()).contains("cli-prefer-tenant.0");
    assertThat(cluster.admin().clear("tenant:1").apply().changed()).isFalse();
    assertThat(cluster.admin().clear("tenant").apply().changed()).isTrue();
  }

  @Test
  void oneShardRestartsOrIsReleasedAlone() {
    start();
    cluster.admin().restart("tenant:7").apply();
    String from = owner("tenant:2");
    active.get(2).release();
    cluster.advance(Duration.ofSeconds(5));
    assertThat(starts).containsExactly(7, 2);
    assertThat(owner("tenant:2")).isNotEqualTo(from);
  }

  @Test
  void aShardThatCannotStartDisturbsNoOtherAndPausesTheBalance() {
    broken.add(7);
    start();
    cluster.advance(Duration.ofMinutes(12));
    assertThat(starts).containsOnly(7);
    assertThat(node().status().toText()).contains("23 of 24 started", "tenant:7 ");
    assertThat(node().explain("tenant:7").summary()).startsWith("tenant:7 runs nowhere");
    assertThat(node().explain("tenant:8").remedy()).isNull();

    cluster.addNode(this::release);
    cluster.advance(PAST_THE_DELAY);
    assertThat(starts).containsOnly(7);
    assertThat(node().explain("tenant:8").summary()).contains("until tenant:7 runs again");

    broken.clear();
    cluster.advance(Duration.ofMinutes(12));
    assertThat(shares()).containsExactlyInAnyOrder(6, 6, 6, 6);
  }

  @Test
  void whatStartsAfterTheShardsGoesOnWhileOneFailsOrMoves() {
    Resource router =
        Resource.whileOpen(
                "router",
                activation -> {
                  starts.add(-1);
                  return () -> {};
                })
            .after("tenant")
            .build();
    start(node -> release(node.resource(router)));
    cluster.admin().restart("tenant:7").apply();
    broken.add(7);
    active.get(7).release();
    cluster.addNode(node -> release(node.resource(router)));
    cluster.advance(PAST_THE_DELAY);
    assertThat(starts).contains(7).doesNotContain(-1);
    assertThat(cluster.activeOn("router")).hasSize(1);
  }

  @Test
  void oneShardIsCleanedUpAlone() {
    broken.addAll(List.of(1, 11));
    start(node -> node.resource(tenant().start(Duration.ofSeconds(5), OnFail.STOP).build()));
    assertThat(active).hasSize(SHARDS - 2);
    broken.clear();
    cluster.admin().cleanup("tenant:1").apply();
    cluster.advance(Duration.ofSeconds(5));
    assertThat(starts).containsExactly(1);
  }

  @Test
  void theShardOfAGroupMovesAndRestartsAsAWhole() {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(
                    Resource.whileOpen("cache", activation -> () -> {})
                        .shards(SHARDS)
                        .group("unit", 1)
                        .build())
                .resource(tenant().group("unit", 2).build());
    start(release);
    cluster.addNode(release);
    cluster.admin().move("tenant:5", "node4").apply();
    cluster.admin().restart("unit:5").apply();
    assertThat(starts).containsExactly(5, 5);
    assertThat(owner("cache:5")).isEqualTo("node4");
    assertThat(node().explain("unit:5").assignedTo()).isEqualTo("node4");
    cluster.admin().rebalance(2).apply();
    cluster.advance(PAST_THE_DELAY);
    assertThat(shares()).containsExactly(12, 12, 12, 12);
    assertThat(starts).hasSize(7);
  }

  @Test
  void aNumberedCloneStaysUntilAReleaseMakesItShards() {
    Consumer<NodeBuilder<?>> clone =
        node ->
            node.application("shop", 1)
                .resource(
                    tenant()
                        .cloned(c -> c.max(SHARDS).nodeMax(SHARDS).globallyUnique(true))
                        .build());
    start(clone);
    cluster.addNode(clone);
    cluster.advance(PAST_THE_DELAY);
    assertThat(starts).isEmpty();
    cluster.rollOut(this::release);
    cluster.advance(PAST_THE_DELAY);
    assertThat(shares()).containsExactly(6, 6, 6, 6);
  }

  @Test
  void mistakesAreRefusedWithTheRemedy() {
    start();
    for (String name : List.of("tenant:24", "tenant:-1", "tenant:x", "tenant:07", "tenant:")) {
      assertThatThrownBy(() -> cluster.admin().restart(name).apply())
          .hasMessageContaining("name one of tenant:0 to tenant:23");
    }
    assertThatThrownBy(() -> cluster.admin().move("tenant").apply())
        .hasMessageContaining("such as tenant:0");
    assertThatThrownBy(() -> cluster.admin().disable("tenant:1").apply())
        .hasMessageContaining("only for a whole resource");
    assertThatThrownBy(() -> tenant().shards(0)).hasMessageContaining("1 to 10000, but it is 0");
    assertThatThrownBy(() -> tenant().shards(4, -1)).hasMessageContaining("the former number");
  }

  private void start() {
    start(this::release);
  }

  private void start(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(PAST_THE_DELAY);
    starts.clear();
  }

  private void release(NodeBuilder<?> node) {
    node.application("shop", 1).resource(tenant().build());
  }

  private Resource.Builder tenant() {
    return Resource.whileOpen(
            "tenant",
            activation -> {
              int shard = activation.instance();
              starts.add(shard);
              if (broken.contains(shard)) {
                throw new IllegalStateException("its table is missing");
              }
              active.put(shard, activation);
              return () -> {
                if (stopTime.isPositive()) {
                  activation.timer().await(new CompletableFuture<>(), stopTime);
                }
                active.remove(shard, activation);
              };
            })
        .shards(SHARDS);
  }

  private HaNode node() {
    return cluster.node(cluster.nodes().get(0));
  }

  private String owner(String shard) {
    return node().status().resources().stream()
        .filter(one -> one.id().equals(shard))
        .findFirst()
        .orElseThrow()
        .active()
        .get(0)
        .node();
  }

  private List<Integer> shares() {
    Map<String, Integer> shares = new TreeMap<>();
    node().status().resources().stream()
        .flatMap(one -> one.active().stream())
        .forEach(place -> shares.merge(place.node(), 1, Integer::sum));
    return List.copyOf(shares.values());
  }
}
