package io.pacekeeper.testkit.sickness;

import static io.pacekeeper.testkit.sickness.SickCluster.ID;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The third failure on a node counts as a failed start, and only five quiet minutes forgive. */
@Tag("slow")
class RepeatedFailuresTest {
  private SickCluster shop;

  @AfterEach
  void close() {
    shop.close();
  }

  private void failEvery(int seconds, int times) {
    for (int i = 0; i < times; i++) {
      shop.pass(seconds);
      shop.fail("node1");
    }
  }

  @Test
  void theThirdFailureMovesTheServiceAndTheStatusSaysWhy() {
    shop = new SickCluster(3, it -> it);
    failEvery(290, 2);
    assertThat(shop.activeOn()).containsExactly("node1");

    failEvery(290, 1);

    assertThat(shop.activeOn()).containsExactly("node2");
    assertThat(shop.status().health()).isEqualTo(Health.DEGRADED);
    assertThat(shop.status().toText())
        .contains("it broke (3 failures on this node), at ")
        .doesNotContain("INFINITY");
    shop.pass(301);
    assertThat(shop.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void theStatusDoubtsTheStartOnlyOnANodeWhereNoCheckHasEverPassed() {
    shop = new SickCluster(2, it -> it);
    shop.failing.addAll(List.of("monitor node1", "monitor node2"));

    shop.pass(60);

    assertThat(shop.status().failures())
        .hasSize(2)
        .filteredOn(one -> one.reason().contains("start must return only when it is ready"))
        .singleElement()
        .matches(one -> one.node().equals("node2"));
  }

  @Test
  void aFailedStopKeepsTheCauseOfTheFailedStart() {
    shop = new SickCluster(1, it -> it.stop(ofSeconds(20), OnFail.BLOCK));
    shop.cluster.admin().disable(ID).applyAndWait(ofSeconds(30));
    shop.failing.addAll(List.of("start node1", "stop node1"));

    shop.cluster.admin().enable(ID).apply();
    shop.pass(5);

    assertThat(shop.status().failures().get(0).reason())
        .endsWith(
            "(after its start had failed: java.lang.IllegalStateException: the disk is full)");
    shop.failing.clear();
    shop.cluster.admin().cleanup(ID).apply();
    shop.cluster.awaitActive(ID);
  }

  @Test
  void fiveQuietMinutesForgiveAlsoWithARestartInBetween() {
    shop = new SickCluster(3, it -> it.prefers("node1", 100));
    failEvery(10, 2);
    shop.pass(200);
    shop.cluster.admin().restart(ID).applyAndWait(ofSeconds(30));

    failEvery(110, 2);

    assertThat(shop.calls).allMatch(call -> call.endsWith("node1"));
  }

  @Test
  void aReleaseIsNoFailure() {
    shop = new SickCluster(1, it -> it);
    for (int i = 0; i < 5; i++) {
      shop.cluster.node("node1").release(ID);
      failEvery(2, 1);
    }

    assertThat(shop.activeOn()).containsExactly("node1");
    assertThat(shop.status().failures()).isEmpty();
  }

  @Test
  void aServiceThatHasWorkedForAMinuteNeverPausesOnALoneNode() {
    shop = new SickCluster(1, it -> it);
    for (int i = 0; i < 8; i++) {
      failEvery(61, 1);
      assertThat(shop.activeOn()).containsExactly("node1");
      assertThat(shop.status().health()).isEqualTo(Health.DEGRADED);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServiceThatHasWorkedForAMinuteDoesNotWaitForThePauseOfAnotherNode(boolean cloned) {
    shop = new SickCluster(2, it -> cloned ? it.cloned(clone -> {}) : it);
    shop.failing.addAll(List.of("start node2", "monitor node2"));
    for (int i = 0; i < 8; i++) {
      failEvery(61, 1);
      assertThat(shop.activeOn()).containsExactly("node1");
    }
  }

  @ParameterizedTest
  @CsvSource({"1, false", "3, false", "3, true", "12, false"})
  void theHealthIsFailedThroughoutALongOutage(int nodes, boolean grouped) {
    Resource first = Resource.whileOpen("first", it -> () -> {}).group("both", 1).build();
    shop = new SickCluster(nodes, it -> grouped ? it.group("both", 2) : it, first);
    shop.cluster.nodes().forEach(node -> shop.failing.add("monitor " + node));
    shop.pass(nodes * 16);

    for (int second = 0; second < 1200; second += 3) {
      shop.pass(3);
      ClusterStatus status = shop.status();
      assertThat(status.health())
          .as("at %s s: %s", second, status.toText())
          .isEqualTo(Health.FAILED);
    }

    shop.failing.clear();
    shop.pass(31);
    assertThat(shop.activeOn()).hasSize(1);
    shop.pass(61);
    assertThat(shop.status().health()).isEqualTo(Health.DEGRADED);
  }

  @ParameterizedTest
  @CsvSource({"3, 55", "4, 40", "5, 30"})
  void theHealthStaysFailedIfTheNodesForgetTheirFailuresBetweenTwoTurns(int nodes, int interval) {
    shop = new SickCluster(nodes, it -> it);

    for (int failures = 0; failures < 12 * nodes; failures++) {
      shop.pass(interval);
      if (failures >= 3 * nodes) {
        ClusterStatus status = shop.status();
        assertThat(status.health())
            .as("after %s failures: %s", failures, status.toText())
            .isEqualTo(Health.FAILED);
      }
      shop.activeOn().forEach(shop::fail);
    }
  }

  @Test
  void aCleanupEndsThePauseAndTheDoubt() {
    shop = new SickCluster(1, it -> it);
    shop.failing.add("monitor node1");
    shop.pass(120);
    shop.cluster.await(() -> shop.activeOn().isEmpty());
    shop.pass(1);
    assertThat(shop.status().warnings())
        .anyMatch(text -> text.startsWith("ledger failed again and again"));
    shop.failing.clear();

    shop.cluster.admin().cleanup(ID).apply();
    shop.pass(1);

    assertThat(shop.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void aFailingPromotionLeavesItsPreferredNodeAndTriesThatNodeOnlyOnceMore() {
    shop =
        new SickCluster(2, it -> it.promotable(clone -> {}).prefers("node1", 100, Role.PROMOTED));
    shop.failing.add("promote node1");
    shop.fail("node1");
    shop.pass(5);
    assertThat(shop.calls).contains("promote node2");

    shop.pass(1800);

    assertThat(shop.calls).containsOnlyOnce("demote node2");
    assertThat(shop.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void aDemotionThatFailsAfterTheThirdFailureBansNoNodeForGood() {
    OperationDefinition tolerated = new OperationDefinition(ofSeconds(5), OnFail.IGNORE);
    shop = new SickCluster(1, it -> it.promotable(clone -> clone.demote(tolerated)));
    failEvery(10, 2);
    shop.failing.add("demote node1");

    failEvery(10, 1);

    assertThat(shop.status().failures()).allMatch(one -> one.failcount() < Score.INFINITY);
  }

  @Test
  void manyShardsLeaveASickNodeAndNoOthersTakeTheirPlace() {
    shop = new SickCluster(3, it -> it.shards(64));
    shop.failing.add("monitor node1");
    shop.pass(30);
    shop.calls.clear();

    shop.pass(240);

    assertThat(shop.calls).isEmpty();
    assertThat(shop.cluster.node("node1").isActive(ID)).isFalse();
  }

  static Stream<UnaryOperator<Resource.Builder>> ownRules() {
    return Stream.of(
        it -> it.migrationThreshold(1_000_000), it -> it.failureTimeout(Duration.ofMinutes(5)));
  }

  @ParameterizedTest
  @MethodSource("ownRules")
  void aServiceWithARuleOfItsOwnStaysInPlace(UnaryOperator<Resource.Builder> rule) {
    shop = new SickCluster(2, rule);

    failEvery(5, 6);

    assertThat(shop.calls).hasSize(12).allMatch(call -> call.endsWith("node1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void startFailureIsFatalTurnsTheRuleOffAndEndsItsBans(String value) {
    shop = new SickCluster(2, it -> it.prefers("node1", 100));
    failEvery(5, 3);
    assertThat(shop.activeOn()).containsExactly("node2");

    shop.cluster.admin().setProperty("start-failure-is-fatal", value).apply();
    shop.pass(301);
    failEvery(5, 6);

    assertThat(shop.activeOn()).containsExactly("node1");
  }
}
