package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A release whose nodes may run nothing keeps no service of another release down. */
@HaCluster(nodes = 2)
class IdleReleasesTest {
  private static final Duration A_WHILE = Duration.ofSeconds(10);

  private final AtomicInteger starts = new AtomicInteger();
  private TestCluster cluster;

  @BeforeEach
  void start(TestCluster given) {
    cluster = given;
    cluster.start(release(1, service("pool")));
    cluster.awaitActive("api");
  }

  @Test
  void theLastOldNodeInStandbyDoesNotHoldUpTheRollout() {
    cluster.admin().standby("node2").applyAndWait(A_WHILE);

    cluster.node("node1").close();
    cluster.restart("node1", release(1, service("pool2")));
    assertApiRunsWith("pool2");
    assertThat(status().health()).isEqualTo(Health.HEALTHY);

    cluster.admin().endStandby("node2").apply();
    assertApiRunsWith("pool2");
  }

  @Test
  void aHigherVersionGivesWayForTheTimeOfItsStandby() {
    String canary = canary(release(2, service("pool2")));

    cluster.admin().standby(canary).apply();
    assertApiRunsWith("pool");
    assertThat(status().toText()).contains("until a node of version 2 may run services");

    cluster.admin().endStandby(canary).apply();
    assertApiRunsWith("pool2");
  }

  @Test
  void aNodeThatIsUpgradedInStandbyStopsNothing() {
    cluster.admin().standby("node2").applyAndWait(A_WHILE);
    int before = starts.get();

    cluster.node("node2").close();
    cluster.restart("node2", release(2, service("pool2")));

    assertApiRunsWith("pool");
    assertThat(starts).hasValue(before);
    assertThat(status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void aNodeInMaintenanceCountsWhileSomethingRunsThere() {
    String canary = canary(release(2, service("pool2")));

    cluster.admin().nodeMaintenance(canary).apply();
    assertApiRunsWith("pool2");

    cluster.crash(canary);
    cluster.restart(canary);
    cluster.advance(Duration.ofMinutes(1));
    assertApiRunsWith("pool");
  }

  @Test
  void aStandbyAfterAFailureCountsToo() {
    canary(
        release(
            2,
            Resource.whileOpen("pool2", this::open, opened -> true)
                .monitor(Duration.ofSeconds(1), A_WHILE, OnFail.STANDBY)));

    cluster.failMonitor("pool2");

    assertApiRunsWith("pool");
  }

  @Test
  void anUnhealthyNodeGivesWayAlthoughOnlyItsOwnReleaseMindsHealth() {
    String canary =
        canary(
            release(2, service("pool2"))
                .andThen(node -> node.clusterProperty("node-health-strategy", "migrate-on-red")));

    cluster.node(canary).attribute("#health-disk", "red");

    assertApiRunsWith("pool");
  }

  @Test
  void shardsGoOnAmongTheOldNodesWithTheNumberOfTheIdleRelease() {
    cluster.rollOut(node -> node.resource(service("tenant").shards(2).build()));
    String canary =
        cluster.addNode(node ->
            node.application("default", 2).resource(service("tenant").shards(3, 2).build()));
    cluster.advance(A_WHILE);

    cluster.admin().standby(canary).apply();
    cluster.advance(A_WHILE);

    assertThat(status().instances()).extracting(one -> one.active()).containsExactly(3);
  }

  private String canary(Consumer<NodeBuilder<?>> release) {
    String canary = cluster.addNode(release);
    assertApiRunsWith("pool2");
    return canary;
  }

  private void assertApiRunsWith(String pool) {
    cluster.advance(A_WHILE);
    int before = starts.get();
    cluster.advance(A_WHILE);
    assertThat(cluster.activeOn("api")).hasSize(1).isEqualTo(cluster.activeOn(pool));
    assertThat(starts).as("starts at rest").hasValue(before);
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }

  private Consumer<NodeBuilder<?>> release(int version, Resource.Builder pool) {
    return node ->
        node.application("default", version)
            .resource(pool.group("front", 1).build())
            .resource(service("api").group("front", 2).build());
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(id, this::open);
  }

  private AutoCloseable open(Activation activation) {
    starts.incrementAndGet();
    return () -> {};
  }
}
