package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the failures, stops and moves of one resource cost the others. */
@Tag("slow")
@HaCluster(nodes = 3)
class NeighbourCostsTest {
  private static final String MEMORY = "memory";

  private final Set<Activation> open = ConcurrentHashMap.newKeySet();
  private final List<String> stops = new CopyOnWriteArrayList<>();
  private volatile boolean broken;
  private TestCluster cluster;

  @BeforeEach
  void take(TestCluster given) {
    cluster = given;
  }

  @Test
  void aStopThatWaitsForARunDoesNotSlowTheStepsOfOthers() {
    start(node ->
        node.clusterProperty("node-action-limit", "1")
            .resource(report().build())
            .resource(service("tenant").shards(60).build()));
    cluster.admin().disable("report").apply();
    cluster.admin().disable("tenant").apply();
    cluster.advance(ofSeconds(4));

    assertThat(stops).hasSize(60);
  }

  @ParameterizedTest
  @CsvSource({"batch-limit, 0", "batch-limit, 8", "node-action-limit, 8"})
  void failingShardsLeavePlacesToAService(String limit, String value) {
    AtomicInteger monitors = new AtomicInteger();
    ResourceAgent web =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {
            open.add(activation);
          }

          @Override
          public void stop() {}

          @Override
          public boolean monitor() {
            monitors.incrementAndGet();
            return true;
          }
        };
    start(node ->
        node.operationThreads(8)
            .clusterProperty(limit, value)
            .resource(Resource.of("web", () -> web).monitor(ofSeconds(10), ofSeconds(5)).build())
            .resource(service("tenant", shard -> connect(shard, 15)).shards(80).build()));
    broken = true;
    fail("tenant", 80);
    monitors.set(0);
    cluster.advance(ofSeconds(61));
    assertThat(monitors).hasValueGreaterThanOrEqualTo(6);

    cluster.crash(cluster.awaitActive("web"));
    cluster.advance(ofSeconds(25));
    assertThat(running("web")).isOne();
  }

  @ParameterizedTest
  @CsvSource({"1000, node1", "15, node4"})
  void aFailoverDoesNotWaitForTheRunOfAJob(int capacity, String next) {
    Consumer<NodeBuilder<?>> release =
        node ->
            limited(node, capacity)
                .resource(
                    service("ledger")
                        .utilization(MEMORY, 10)
                        .prefers("node3", 100)
                        .prefers("node1", 50)
                        .build())
                .resource(
                    report()
                        .resource(it -> it.utilization(MEMORY, 10).prefers("node1", 100))
                        .build());
    start(release);
    cluster.addNode(release);
    cluster.admin().move("report", "node2").sticky().apply();
    cluster.advance(ofSeconds(10));
    cluster.crash("node3");
    cluster.advance(ofSeconds(25));

    assertThat(running("ledger")).isOne();
    assertThat(cluster.awaitActive("ledger")).isEqualTo(next);
    cluster.advance(ofMinutes(5));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shardsAfterACloneStopOnlyToMoveOrWithTheInstanceOnTheirNode(boolean grouped) {
    Consumer<NodeBuilder<?>> release =
        node -> {
          Resource.Builder tenant = service("tenant").shards(24).after("pool");
          if (grouped) {
            tenant.group("all", 1).colocate("pool", Score.INFINITY);
            node.resource(service("index").shards(24).group("all", 2).build());
          }
          node.resource(service("pool").cloned(clone -> {}).build()).resource(tenant.build());
        };
    start(release);
    cluster.addNode(release);
    cluster.advance(ofMinutes(1));
    assertThat(stops).filteredOn("tenant"::equals).hasSize(6);

    stops.clear();
    fail("pool", 1);
    cluster.advance(ofSeconds(10));
    assertThat(stops).filteredOn("tenant"::equals).hasSize(6);
    assertThat(stops).endsWith("pool");
    assertThat(running("tenant")).isEqualTo(24);
  }

  @Test
  void aServiceAfterShardsDoesNotWaitForTheirRetries() {
    start(node ->
        node.resource(service("api").after("tenant").build())
            .resource(
                service("tenant", shard -> connect(shard, 5 + shard.instance()))
                    .shards(24)
                    .build()));
    broken = true;
    fail("tenant", 12);
    cluster.advance(ofMinutes(1));
    fail("api", 1);
    cluster.advance(ofSeconds(2));

    assertThat(stops).containsOnlyOnce("api");
    assertThat(running("api")).isOne();
  }

  @Test
  void itWaitsForTheirFirstAttemptButForNoFurtherRoundOfMoves() {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(service("api").after("tenant").build())
                .resource(
                    service(
                            "tenant",
                            shard -> shard.timer().pause(ofSeconds(shard.instance() == 0 ? 1 : 15)))
                        .shards(20)
                        .build());
    cluster.start(release);
    while (running("tenant") < 20) {
      assertThat(running("api")).isZero();
      cluster.advance(ofSeconds(1));
    }
    cluster.addNode(release);
    cluster.addNode(release);
    cluster.advance(ofSeconds(33));
    assertThat(running("tenant")).isLessThan(20);
    fail("api", 1);
    cluster.advance(ofSeconds(16));
    assertThat(running("api")).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "12, 0, false, own",
    "18, 0, false, none",
    "12, 10, true, other",
    "12, 0, true, own",
    "12, -1, false, own"
  })
  void shardsLeaveRoomForAService(int shards, int priority, boolean colocated, String crash) {
    Resource.Builder web = service("web").priority(priority).utilization(MEMORY, 60);
    if (colocated) {
      web.colocate("tenant", 100);
    }
    start(node ->
        limited(node, 100)
            .resource(web.build())
            .resource(service("tenant").shards(shards).utilization(MEMORY, 10).build()));
    String own = cluster.awaitActive("web");
    if (!crash.equals("none")) {
      cluster.crash(crash.equals("own") ? own : own.equals("node3") ? "node2" : "node3");
    }
    cluster.advance(ofMinutes(1));

    assertThat(running("web")).isOne();
    assertThat(running("tenant")).isEqualTo(shards);
    if (!crash.equals("own")) {
      assertThat(stops).doesNotContain("web");
    }
  }

  @Test
  void movesToABrokenNodeBecomeRareUntilItIsRepaired() {
    start(node -> node.resource(service("tenant").shards(40).build()));
    broken = true;
    cluster.addNode(
        node -> node.resource(service("tenant", shard -> connect(shard, 1)).shards(40).build()));
    cluster.advance(ofMinutes(30));
    stops.clear();
    cluster.advance(ofMinutes(60));
    assertThat(stops).hasSizeBetween(1, 8);

    broken = false;
    cluster.advance(ofMinutes(61));
    assertThat(cluster.node("node1").status().toText()).contains("10 on node4");
  }

  @Test
  void aRebalanceLeavesWhatARunNeedsUntilItHasEnded() {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(service("db").stickiness(100).prefers("node4", 10).build())
                .resource(report().resource(it -> it.after("db")).build());
    start(release);
    cluster.addNode(release);
    cluster.admin().rebalance(10).apply();
    assertThat(stops).isEmpty();

    cluster.advance(ofMinutes(5));
    cluster.admin().rebalance(10).apply();
    assertThat(cluster.awaitActive("db")).isEqualTo("node4");
  }

  @Test
  void aReleaseThatShortensATimeoutEndsNoNodeWhoseStopIsUnderWay() {
    Resource.Builder archive =
        Resource.whileOpen("archive", own -> () -> own.timer().pause(ofMinutes(4)))
            .prefers("node3", 10);
    Resource web = service("web").prefers("node3", 10).build();
    start(node ->
        node.application("shop", 1)
            .resource(web)
            .resource(archive.stop(ofMinutes(5), OnFail.FENCE).build()));
    cluster.admin().disable("archive").apply();
    cluster.addNode(node ->
        node.application("shop", 2)
            .resource(web)
            .resource(archive.stop(ofSeconds(5), OnFail.FENCE).build()));
    cluster.advance(ofSeconds(10));
    fail("web", 1);
    cluster.advance(ofMinutes(5));

    assertThat(stops).containsExactly("web");
    assertThat(cluster.awaitActive("web")).isEqualTo("node3");
  }

  @Test
  void nothingIsSentToANodeOnWhichTheCloneThatItNeedsWaitsForStops() {
    List<Activation> onFirstNode = new CopyOnWriteArrayList<>();
    AtomicInteger nodes = new AtomicInteger();
    start(node ->
        node.resource(
                service("pool", nodes.incrementAndGet() == 1 ? onFirstNode::add : any -> {})
                    .cloned(clone -> {})
                    .build())
            .resource(
                service("api").after("pool").prefers("node2", 200).prefers("node1", 100).build())
            .resource(
                Resource.whileOpen("archive", own -> () -> own.timer().pause(ofSeconds(15)))
                    .after("pool")
                    .prefers("node1", 100)
                    .build()));
    onFirstNode.get(0).failed("a fault");
    cluster.advance(ofSeconds(2));

    cluster.admin().standby("node2").apply();
    cluster.advance(ofSeconds(3));

    assertThat(cluster.activeOn("api")).containsExactly("node3");
  }

  @Test
  void whatStartsAfterACloneLeavesTheNodeOnWhichThatWaitsForASlowStop() {
    List<Activation> onFirstNode = new CopyOnWriteArrayList<>();
    AtomicInteger nodes = new AtomicInteger();
    start(node ->
        node.resource(
                service("pool", nodes.incrementAndGet() == 1 ? onFirstNode::add : any -> {})
                    .cloned(clone -> {})
                    .build())
            .resource(service("api").after("pool").prefers("node1", 100).build())
            .resource(
                service("mail")
                    .after("pool")
                    .prefers("node1", 100)
                    .stickiness(Score.INFINITY)
                    .build())
            .resource(service("tenant").shards(12).after("pool").build())
            .resource(slowToStop("archive").after("pool").prefers("node1", 100).build()));
    onFirstNode.get(0).failed("a fault");
    cluster.advance(ofSeconds(10));

    assertThat(stops).containsOnlyOnce("api").doesNotContain("pool");
    assertThat(running("api")).isOne();
    assertThat(running("mail")).isOne();
    assertThat(running("tenant")).isEqualTo(12);
    cluster.advance(ofMinutes(5));
    assertThat(cluster.awaitActive("api")).isEqualTo("node1");
  }

  @Test
  void aStartThatTwoCrashesHaveHitIsNotKeptDownByRetries() {
    AtomicInteger attempts = new AtomicInteger();
    Resource.Body slowly =
        own -> {
          attempts.incrementAndGet();
          own.timer().pause(ofSeconds(10));
        };
    start(node ->
        node.operationThreads(8)
            .resource(service("web", slowly).prefers("node1", 100).prefers("node2", 50).build())
            .resource(
                service("tenant", shard -> connect(shard, 5 + shard.instance() % 11))
                    .shards(40)
                    .prefers("node1", -Score.INFINITY)
                    .prefers("node2", -Score.INFINITY)
                    .build()));
    broken = true;
    fail("tenant", 40);
    attempts.set(0);
    fail("web", 1);
    for (String node : List.of("node1", "node2")) {
      while (attempts.getAndSet(0) == 0) {
        cluster.advance(ofSeconds(1));
      }
      cluster.advance(ofSeconds(2));
      cluster.crash(node);
    }
    cluster.advance(ofMinutes(2));

    assertThat(running("web")).isOne();
  }

  @Test
  void underABatchLimitShardsComeBackWhileOthersStillStop() {
    Resource tenant =
        Resource.whileOpen(
                "tenant",
                shard -> {
                  open.add(shard);
                  return () -> shard.timer().pause(ofSeconds(2));
                })
            .shards(90)
            .build();
    start(node -> node.clusterProperty("batch-limit", "4").resource(tenant));
    cluster.admin().standby("node1").apply();

    for (int second = 0; second < 40; second++) {
      cluster.advance(ofSeconds(1));
      assertThat(running("tenant")).isGreaterThanOrEqualTo(82);
    }
    assertThat(open).hasSize(120);
  }

  @Test
  void aServiceAfterShardsDoesNotWaitForThoseThatQueueOnABrokenNode() {
    Resource api = service("api").after("tenant").prefers("node1", 100).build();
    start(node -> node.resource(api).resource(service("tenant").shards(60).build()));
    broken = true;
    cluster.addNode(node ->
        node.operationThreads(2)
            .resource(api)
            .resource(service("tenant", shard -> connect(shard, 10)).shards(60).build()));
    cluster.advance(ofSeconds(5));
    cluster.crash("node1");
    cluster.advance(ofSeconds(45));

    assertThat(running("tenant")).isLessThanOrEqualTo(50);
    assertThat(running("api")).isOne();
  }

  private void start(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(ofSeconds(40));
    stops.clear();
  }

  private static NodeBuilder<?> limited(NodeBuilder<?> node, int capacity) {
    return node.clusterProperty("placement-strategy", "utilization").capacity(MEMORY, capacity);
  }

  private static Job report() {
    return Job.fixedDelay(
            "report", Duration.ofDays(1), run -> run.activation().timer().pause(ofMinutes(5)))
        .stopTimeout(ofMinutes(30));
  }

  private static Resource.Builder slowToStop(String id) {
    return Resource.whileOpen(id, own -> () -> own.timer().pause(ofMinutes(4)))
        .stop(ofMinutes(30), OnFail.FENCE);
  }

  private Resource.Builder service(String id) {
    return service(id, activation -> {});
  }

  private Resource.Builder service(String id, Resource.Body start) {
    return Resource.whileOpen(
        id,
        activation -> {
          start.run(activation);
          open.add(activation);
          return () -> {
            open.remove(activation);
            stops.add(id);
          };
        });
  }

  private void connect(Activation activation, int seconds) throws InterruptedException {
    if (broken) {
      activation.timer().pause(ofSeconds(seconds));
      throw new IllegalStateException("the database does not answer");
    }
  }

  private void fail(String id, int instances) {
    open.stream()
        .filter(one -> one.resource().equals(id))
        .sorted(Comparator.comparingInt(Activation::instance))
        .limit(instances)
        .toList()
        .forEach(one -> one.failed("a fault"));
  }

  private long running(String id) {
    return open.stream().filter(one -> one.resource().equals(id) && one.isValid()).count();
  }
}
