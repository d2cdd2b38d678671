package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart is no reason to move: a resource keeps its stickiness until it starts again. */
class StickyRestartsTest {
  private final TestCluster cluster = TestCluster.inMemory(4);
  private final ClusterAdmin admin = cluster.admin();
  private final List<String> starts = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    cluster.close();
  }

  private final class Service implements ResourceAgent {
    private final String id;

    Service(String id) {
      this.id = id;
    }

    @Override
    public void start(Activation activation) {
      starts.add(id);
    }

    @Override
    public void stop() {}

    @Override
    public void promote(Activation activation) {}

    @Override
    public void demote() {}
  }

  private Resource.Builder service(String id) {
    return Resource.of(id, () -> new Service(id)).monitor(ofSeconds(2), ofSeconds(2));
  }

  private Resource.Builder ledger() {
    return service("ledger").stickiness(200).prefers("node4", 100).avoids("node2");
  }

  private Resource.Builder gateway() {
    return service("gateway").prefers("node1", 100).prefers("node2", 50).after("ledger");
  }

  /** Afterwards node1 has been away, so nothing is there although some prefer it. */
  private void start(Resource.Builder... services) {
    cluster.start(node -> Stream.of(services).forEach(one -> node.resource(one.build())));
    cluster.advance(ofSeconds(5));
    admin.standby("node1").apply();
    admin.endStandby("node1").apply();
    cluster.advance(ofSeconds(5));
    starts.clear();
  }

  private List<String> owners(String id, int instances) {
    return IntStream.range(0, instances).mapToObj(i -> cluster.awaitActive(id + ":" + i)).toList();
  }

  private void assertRestartedOn(String node) {
    cluster.advance(ofSeconds(30));
    assertThat(starts).containsOnlyOnce("gateway");
    assertThat(cluster.activeOn("gateway")).containsExactly(node);
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "clone", "numbered", "group"})
  void aDependentStaysWhenWhatItNeedsFailsOneCheck(String kind) {
    Resource.Builder gateway = gateway().stickiness(200);
    switch (kind) {
      case "clone" -> start(ledger(), gateway.cloned(clone -> clone.max(1)));
      case "numbered" -> start(ledger(), gateway.cloned(one -> one.max(1).globallyUnique(true)));
      case "group" ->
          start(
              ledger(), service("ip").group("front", 1).after("ledger"), gateway.group("front", 2));
      default -> start(ledger(), gateway);
    }

    cluster.failMonitor("ledger");

    assertRestartedOn("node2");
  }

  @Test
  void dependentShardsKeepTheirNodes() {
    start(ledger(), service("tenant").shards(8).after("ledger"));
    cluster.advance(ofMinutes(1));
    List<String> before = owners("tenant", 8);
    starts.clear();

    cluster.failMonitor("ledger");
    cluster.advance(ofSeconds(30));

    assertThat(starts).filteredOn("tenant"::equals).hasSize(8);
    assertThat(owners("tenant", 8)).isEqualTo(before);
  }

  @Test
  void itStaysWhenWhatItNeedsMovesAsThePreviewSays() {
    start(ledger(), gateway().stickiness(200));
    Change move = admin.move("ledger", "node3");

    assertThat(move.preview()).anyMatch(line -> line.matches(".*Restart +gateway.*node2.*"));
    move.apply();

    assertRestartedOn("node2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itStaysWhenTheDcGoesWithWhatItNeeds(boolean crashes) {
    start(ledger(), gateway().stickiness(200).prefers("node3", 120).avoids("node1"));
    admin.move("gateway", "node2").apply();
    admin.move("ledger", "node1").apply();
    assertThat(cluster.node("node2").status().dc())
        .extracting(ClusterStatus.Dc::node)
        .isEqualTo("node1");
    starts.clear();

    if (crashes) {
      cluster.crash("node1");
    } else {
      cluster.node("node1").close();
    }

    assertRestartedOn("node2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gateway", "ledger"})
  void itStaysInARestartOnRequestAsThePreviewSays(String restarted) {
    start(ledger(), gateway().stickiness(200));
    Change restart = admin.restart(restarted);

    assertThat(restart.preview()).anyMatch(line -> line.matches(".*Start +gateway.*node2.*"));
    restart.apply();

    assertRestartedOn("node2");
  }

  @Test
  void aServiceWithoutAnyConstraintStaysInARestartOnRequest() {
    start(service("gateway"));
    admin.move("gateway", "node3").apply();
    starts.clear();

    admin.restart("gateway").apply();

    assertRestartedOn("node3");
  }

  @Test
  void aRestartOfAWholeNumberedCloneSpreadsIt() {
    start(service("part").cloned(clone -> clone.max(4).nodeMax(4).globallyUnique(true)));
    admin.standby("node2").apply();
    admin.endStandby("node2").apply();

    admin.restart("part").apply();

    assertThat(owners("part", 4)).containsExactlyInAnyOrderElementsOf(cluster.nodes());
  }

  @Test
  void aDisableEndsTheStickiness() {
    start(ledger(), gateway().stickiness(200));
    admin.restart("gateway").apply();
    starts.clear();

    admin.disable("gateway").apply();
    admin.enable("gateway").apply();

    assertRestartedOn("node1");
  }

  @Test
  void itDoesNotWaitForItsNodeAndForgetsItOnceItRunsElsewhere() {
    start(ledger(), gateway().stickiness(1000).prefers("node3", 70));
    admin.move("gateway", "node2").apply();
    admin.disable("ledger").apply();
    admin.standby("node2").apply();
    starts.clear();

    admin.enable("ledger").apply();
    assertRestartedOn("node1");

    admin.endStandby("node2").apply();
    cluster.crash("node1");
    assertThat(cluster.awaitMove("gateway", "node1")).isEqualTo("node3");
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTED", "PROMOTED"})
  void itDoesNotHoldBackWhatItFollows(Role role) {
    Resource.Builder store = service("store");
    if (role == Role.PROMOTED) {
      store.promotable(clone -> {});
    }
    start(
        ledger(),
        store.prefers("node1", 100, role).prefers("node2", 50, role),
        service("gateway")
            .stickiness(1000)
            .after("ledger")
            .colocate("store", Score.INFINITY, Role.STARTED, role));
    assertThat(cluster.activeOn("gateway")).containsExactly("node2");

    cluster.failMonitor("ledger");

    assertRestartedOn("node1");
  }
}
