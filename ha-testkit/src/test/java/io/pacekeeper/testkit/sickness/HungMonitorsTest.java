package io.pacekeeper.testkit.sickness;

import static io.pacekeeper.testkit.sickness.SickCluster.ID;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor that ignores its interrupt costs no JVM. The test kit throws if a node halts. */
@Tag("slow")
class HungMonitorsTest {
  private SickCluster shop;

  @AfterEach
  void close() {
    shop.close();
  }

  private void hang() {
    shop.hanging.add("monitor node1");
    shop.cluster.await(() -> shop.hung.get() > 0);
  }

  private static Resource.Builder primary(Resource.Builder service, OnFail onFail) {
    return service
        .promotable(clone -> {})
        .monitor(ofSeconds(4), ofSeconds(20), onFail, Role.PROMOTED);
  }

  @Test
  void theServiceMovesAtOnceWhenTheMonitorIsGivenUp() {
    shop = new SickCluster(2, it -> it);
    hang();
    shop.pass(39);
    assertThat(shop.calls).isEmpty();

    shop.pass(2);

    assertThat(shop.calls).containsExactly("stop node1", "start node2");
    assertThat(shop.status().toText()).contains("did not return when interrupted");
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTART", "DEMOTE", "IGNORE"})
  void aPrimaryIsDemotedAndStopped(OnFail onFail) {
    shop = new SickCluster(2, it -> primary(it, onFail));
    hang();

    shop.pass(41);

    assertThat(shop.calls).containsSubsequence("demote node1", "stop node1");
    assertThat(shop.calls).filteredOn(call -> call.startsWith("promote")).hasSize(1);
  }

  @Test
  void aServiceWithAThresholdCountsOneFailureAndRestartsInPlace() {
    shop = new SickCluster(2, it -> it.migrationThreshold(2));
    hang();

    shop.pass(41);

    assertThat(shop.calls).containsExactly("stop node1", "start node1");
  }

  @Test
  void aServiceWhoseMonitorBlocksIsLeftAlone() {
    shop = new SickCluster(2, OnFail.BLOCK, it -> it);
    hang();
    shop.pass(120);
    assertThat(shop.calls).isEmpty();

    shop.cluster.admin().cleanup(ID).apply();
    shop.pass(1);

    assertThat(shop.calls).containsExactly("stop node1", "start node1");
  }

  @Test
  void anOrdinaryMoveWaitsForTheMonitorAsLongAsAStopMayTake() {
    shop = new SickCluster(2, it -> it);
    hang();
    shop.cluster.admin().standby("node1").apply();
    shop.pass(19);
    assertThat(shop.calls).isEmpty();

    shop.pass(2);

    assertThat(shop.calls).containsExactly("stop node1", "start node2");
  }

  @Test
  void atTheEndOfALeaseTheStopKeepsItsBudgetAndNothingHasFailed() {
    shop = new SickCluster(1, it -> primary(it, OnFail.RESTART));
    shop.stopTime = Duration.ofMillis(4_800);
    hang();
    shop.hanging.clear();

    shop.cluster.cutOffFromStore("node1");
    shop.pass(30);
    assertThat(shop.calls).containsExactly("demote node1", "stop node1");
    shop.cluster.reconnect("node1");
    shop.pass(30);

    assertThat(shop.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void atTheEndOfALeaseAllStopsBeginAtOnce() {
    shop = new SickCluster(1, it -> it.shards(200));
    shop.stopTime = ofSeconds(3);
    hang();

    shop.cluster.cutOffFromStore("node1");
    shop.pass(30);
    assertThat(shop.calls).hasSize(200).containsOnly("stop node1");
    shop.unlock();
    shop.cluster.reconnect("node1");
    shop.pass(30);

    assertThat(shop.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void eachOf64ShardsHasItsOwnBoundPastWhichTheJvmIsHalted() {
    shop = new SickCluster(1, it -> it.shards(64));
    hang();
    shop.pass(1200);
    assertThat(shop.hung).hasValueBetween(64 * 10, 64 * 20);

    assertThatThrownBy(() -> shop.pass(1800))
        .hasMessageContainingAll("would have halted", "20 earlier monitors still hang");
  }

  @Test
  void aMonitorThatReturnsNoLongerCountsForTheBound() {
    shop = new SickCluster(1, it -> it);
    for (int outage = 0; outage < 3; outage++) {
      hang();
      shop.pass(900);
      assertThat(shop.hung).hasValueGreaterThan(10);
      shop.unlock();
      shop.pass(60);
      assertThat(shop.activeOn()).containsExactly("node1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "promote", "demote", "stop"})
  void anyOtherCallThatHangsMayActAndSoHaltsTheJvm(String operation) {
    shop = new SickCluster(1, it -> primary(it, OnFail.RESTART));
    shop.hanging.add(operation + " node1");
    shop.fail("node1");

    assertThatThrownBy(() -> shop.pass(60)).hasMessageContaining("would have halted");
  }
}
