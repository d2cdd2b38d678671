package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a test can do with primaries, numbered instances and fencing devices. */
@Tag("slow")
class KitForClonesTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);

  private static Resource.Builder store() {
    return Resource.of("store", Replica::new)
        .promotable(clone -> {})
        .prefers("node3", 100, Role.PROMOTED)
        .monitor(ofSeconds(1), ofSeconds(5));
  }

  private static Resource.Builder idle() {
    return Resource.whileOpen("part", activation -> () -> {});
  }

  static Stream<Resource> numbered() {
    return Stream.of(
            idle().shards(6),
            idle().cloned(clone -> clone.globallyUnique(true).max(6).nodeMax(3)),
            Resource.of("part", Replica::new)
                .promotable(clone -> clone.globallyUnique(true).max(6).nodeMax(3)))
        .map(Resource.Builder::build);
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }

  private void startWithDevice(Resource resource, Supplier<FencingResult> answer) {
    cluster.start(node ->
        node.resource(resource)
            .fencingDevice(FencingDeviceDefinition.builder("power").build(), host -> answer.get()));
    cluster.advance(ofSeconds(30));
  }

  @Test
  void aTestWaitsForThePrimaryAndForItsSuccessor() {
    cluster.start(node -> node.resource(store().build()));

    assertThat(cluster.awaitPrimary("store")).isEqualTo("node3");
    assertThat(cluster.awaitActive("store")).as("a replica").isEqualTo("node1");

    cluster.cutOff("node3");
    String next = cluster.awaitPrimaryMove("store", "node3");
    assertThat(cluster.node(next).role("store")).contains(Role.PROMOTED);
  }

  @Test
  void aServiceThatIsNotPromotableHasNoPrimary() {
    cluster.start(node -> node.resource(idle().build()));

    assertThatThrownBy(() -> cluster.awaitPrimary("part"))
        .hasMessageStartingWith("part is not promoted on any node");
  }

  @Test
  void aTestFailsTheMonitorOfThePrimaryAlone() {
    Resource store =
        store().monitor(ofSeconds(30), ofSeconds(5), OnFail.RESTART, Role.PROMOTED).build();
    cluster.start(node -> node.resource(store));

    cluster.failMonitor("store", cluster.awaitPrimary("store"));

    assertThat(status().failures())
        .extracting(ClusterStatus.FailedOperation::node)
        .containsExactly("node3");
    assertThat(status().toText()).contains("Promoted node3").doesNotContain("not monitored");
  }

  @Test
  void aPlainMonitorChecksThePrimaryToo() {
    cluster.start(node -> node.resource(store().build()));
    String primary = cluster.awaitPrimary("store");
    assertThat(status().toText()).doesNotContain("not monitored");

    cluster.failMonitor("store", primary);

    assertThat(status().failures())
        .extracting(ClusterStatus.FailedOperation::node)
        .containsExactly(primary);
  }

  @Test
  void aMonitorOfTheReplicasLeavesThePrimaryOutAndTheStatusSaysSo() {
    Resource store =
        Resource.of("store", Replica::new)
            .promotable(clone -> {})
            .prefers("node3", 100, Role.PROMOTED)
            .monitor(ofSeconds(1), ofSeconds(5), OnFail.RESTART, Role.UNPROMOTED)
            .build();
    cluster.start(node -> node.resource(store));
    String primary = cluster.awaitPrimary("store");

    assertThatThrownBy(() -> cluster.failMonitor("store", primary))
        .hasMessage(
            "the primary of store is not monitored: add a monitor with role = Role.PROMOTED");
    assertThat(status().toText())
        .contains("Unpromoted node1, Unpromoted node2, Promoted node3 (not monitored)");
    assertThat(status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  @Test
  void aPrimaryIsNotMarkedIfNothingIsMonitored() {
    cluster.start(node -> node.resource(Replica.resource()));
    cluster.awaitPrimary("store");
    cluster.advance(ofSeconds(1));

    assertThat(status().toText()).contains("Promoted").doesNotContain("not monitored");
  }

  @Test
  void theAssertionSaysThatSeveralPrimariesMayBeWanted() {
    Resource store = Resource.of("store", Replica::new).promotable(c -> c.promotedMax(2)).build();
    cluster.start(node -> node.resource(store));
    cluster.awaitPrimary("store");

    assertThatThrownBy(cluster::assertAtMostOneActive)
        .hasMessageContaining("store may have 2 primaries. If it should, name the services");
  }

  @Test
  void aMonitorCannotFailWhereTheServiceIsNotActive() {
    cluster.start(node -> node.resource(idle().prefers("node1", 100).build()));
    cluster.awaitActive("part");

    assertThatThrownBy(() -> cluster.failMonitor("part", "node2"))
        .hasMessageStartingWith("part is not active on node2");
  }

  @ParameterizedTest
  @MethodSource("numbered")
  void differentNumbersMayBeActiveTogether(Resource resource) {
    cluster.start(node -> node.resource(resource));
    cluster.advance(ofSeconds(30));
    assertThat(cluster.activeOn("part")).hasSize(3);

    cluster.crash("node2");
    cluster.advance(ofSeconds(30));

    assertThat(cluster.node("node1").locateAll("part")).hasSize(6);
    cluster.assertAtMostOneActive();
  }

  @ParameterizedTest
  @MethodSource("numbered")
  void aDeviceThatLiesMakesANumberActiveTwice(Resource resource) {
    startWithDevice(resource, FencingResult::succeeded);

    cluster.cutOff("node2");
    cluster.advance(ofSeconds(30));

    assertThatThrownBy(() -> cluster.assertAtMostOneActive("part"))
        .hasMessageMatching("(?s)part:\\d was active on node2 .* at the same time.*");
  }

  @ParameterizedTest
  @MethodSource("numbered")
  void aDeviceThatSwitchesItsNodeOffDoesNot(Resource resource) {
    cluster.switchOffFencedNodes();
    startWithDevice(resource, FencingResult::succeeded);

    cluster.cutOff("node2");
    cluster.advance(ofSeconds(13));

    assertThat(cluster.activeOn("part")).containsExactly("node1", "node3");
    assertThat(cluster.node("node1").locateAll("part")).hasSize(6);
    cluster.assertAtMostOneActive();
    cluster.restart("node2");
  }

  @Test
  void aDeviceThatFailsSwitchesNothingOff() {
    cluster.switchOffFencedNodes();
    startWithDevice(idle().prefers("node2", 100).build(), () -> FencingResult.failed("no answer"));

    cluster.cutOff("node2");
    cluster.awaitMove("part", "node2");

    assertThatThrownBy(() -> cluster.restart("node2")).hasMessageStartingWith("node2 runs");
  }

  @Test
  void aShardThatDoesTheWorkOfAnotherShardIsFound() {
    Resource parts =
        Resource.whileOpen(
                "part",
                shard -> {
                  cluster.expectActive("part");
                  cluster.expectActive("part:" + shard.instance());
                  return () -> cluster.expectActive("part:0");
                })
            .shards(3)
            .build();
    cluster.start(node -> node.resource(parts));
    cluster.advance(ofSeconds(30));
    cluster.assertAtMostOneActive();

    cluster.admin().disable("part").apply();

    for (String name : List.of("part", "part:0")) {
      assertThatThrownBy(() -> cluster.assertAtMostOneActive(name))
          .hasMessageStartingWith("part:0 worked on");
    }
  }
}
