package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.testkit.sickness.FailingPrimariesTest.Layout;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After all instances were down, the role waits for the last primary, which is on node1. */
@Tag("slow")
class FullRestartTest {
  private static final String WAITS = "for its last primary on node1";

  private final Shop shop = new Shop(3);

  @AfterEach
  void close() {
    shop.close();
  }

  private void start(Layout layout) {
    shop.withEntries(1000, 999, 10).start(layout::services);
    assertThat(shop.placeOf("db")).isEqualTo("node1");
  }

  private void endAll(boolean crash) {
    for (String node : List.of("node3", "node2", "node1")) {
      if (crash) {
        shop.cluster.crash(node);
      } else {
        shop.cluster.node(node).close();
      }
    }
    shop.pass(600);
  }

  private void restart(String node, int thenSeconds) {
    shop.restart(node);
    shop.pass(thenSeconds);
  }

  @ParameterizedTest
  @CsvSource({
    "ALONE, true, 3",
    "ALONE, false, 3",
    "ALONE, false, 60",
    "IN_A_GROUP, true, 60",
    "BESIDE_AN_ADDRESS, true, 60"
  })
  void theLastPrimaryIsPromotedAlthoughItReturnsLast(Layout layout, boolean crash, int gap) {
    start(layout);
    endAll(crash);

    List.of("node3", "node2", "node1").forEach(node -> restart(node, gap));

    assertThat(shop.cluster.awaitPrimary("db")).isEqualTo("node1");
    assertThat(shop.failovers).isEmpty();
    assertThat(shop.status().toText()).doesNotContain(WAITS);
  }

  @ParameterizedTest
  @CsvSource({"ALONE", "BESIDE_AN_ADDRESS"})
  void theBestScoreWinsOnceTheLastPrimaryHasStarted(Layout layout) {
    shop.withEntries(1000, 999, 10).start(on -> StaleReplicasTest.withoutPreference(layout, on));
    endAll(/* crash= */ true);
    shop.withEntries(0);

    List.of("node3", "node2", "node1").forEach(node -> restart(node, 30));

    assertThat(shop.failovers).containsExactly("node2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theWaitEndsAfterFiveMinutes(boolean crash) {
    start(Layout.ALONE);
    endAll(crash);

    restart("node3", 0);
    restart("node2", 270);
    assertThat(shop.failovers).isEmpty();
    assertThat(shop.status().toText())
        .contains(WAITS)
        .containsPattern("node1 +OFFLINE")
        .contains("the replica on node2 lacks, run pk resource move db node2 --promoted");

    shop.pass(60);
    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aSecondOutageDuringTheWaitGetsItsOwnFiveMinutes() {
    start(Layout.ALONE);
    endAll(/* crash= */ true);
    restart("node3", 60);
    shop.cluster.crash("node3");
    shop.pass(600);

    restart("node3", 120);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void theRoleWaitsIfThePrimaryWasLostWhileTheServiceWasDisabled() {
    start(Layout.ALONE);
    shop.cluster.admin().disable("db").applyAndWait(ofSeconds(60));
    shop.cluster.crash("node1");
    shop.pass(600);

    shop.cluster.admin().enable("db").apply();
    shop.pass(60);

    assertThat(shop.failovers).isEmpty();
    assertThat(shop.status().toText()).contains(WAITS);
  }

  @Test
  void theRoleWaitsAfterAnOutageOfTheStore() {
    start(Layout.ALONE);
    shop.cluster.nodes().forEach(shop.cluster::cutOffFromStore);
    shop.pass(120);

    for (String node : List.of("node3", "node2", "node1")) {
      shop.cluster.reconnect(node);
      shop.pass(40);
    }

    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "disk"})
  void theRoleWaitsIfThePrimarysNodeHasRebootedDuringADisable(String disabled) {
    shop.withEntries(1000, 999, 10).start(on -> List.of(on.single("disk"), on.db().after("disk")));
    shop.cluster.admin().disable(disabled).applyAndWait(ofSeconds(60));
    shop.cluster.node("node1").close();
    shop.pass(60);
    restart("node1", 30);
    shop.startSeconds.putAll(Map.of("db node1", 10, "db node2", 10));

    shop.cluster.admin().enable(disabled).apply();
    shop.pass(40);

    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void whenANewNameEndsTheWaitTheAddressGoesToTheBestReplica() {
    shop.withEntries(1000, 10, 999).start(on -> List.of(on.single("ip"), on.dbBeside("ip")));
    endAll(/* crash= */ true);
    restart("node2", 0);
    restart("node3", 60);
    shop.entries.put("node4", 0);

    shop.addNode();
    shop.pass(30);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void theRoleDoesNotPassDownWhenTheHostsAreShutDownInTurn() {
    start(Layout.ALONE);
    shop.demotionResetsScore = true;
    for (String node : List.of("node1", "node2", "node3")) {
      shop.cluster.node(node).close();
      shop.pass(40);
    }
    shop.pass(600);

    List.of("node3", "node2", "node1").forEach(node -> restart(node, 40));

    assertThat(shop.failovers).containsExactly("node2", "node1");
  }

  @Test
  void aNewNameWithoutTheServiceDoesNotEndTheWait() {
    start(Layout.ALONE);
    endAll(/* crash= */ true);
    restart("node3", 40);

    shop.cluster.addNode(node -> {});
    shop.cluster.addNode(node -> {});
    shop.pass(60);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void aDisabledServiceKeepsNoNodeFromBeingForgotten() {
    start(Layout.ALONE);
    shop.cluster.admin().disable("db").applyAndWait(ofSeconds(60));

    shop.cluster.node("node1").close();
    shop.pass(60);

    assertThat(shop.status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  @Test
  void theRoleWaitsForALastPrimaryWhoseNodeWasForgottenDuringADisable() {
    start(Layout.ALONE);
    shop.cluster.admin().disable("db").applyAndWait(ofSeconds(60));
    shop.cluster.node("node1").close();
    shop.pass(600);

    shop.cluster.admin().enable("db").apply();
    shop.pass(200);
    assertThat(shop.status().toText()).contains(WAITS, "bring node1 back");
    restart("node1", 10);

    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void aServiceWithoutScoresDoesNotWait() {
    shop.start(Layout.ALONE::services);
    endAll(/* crash= */ false);

    restart("node3", 15);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @ParameterizedTest
  @CsvSource({"false, 15", "true, 40"})
  void newNamesDoNotWait(boolean crash, int seconds) {
    start(Layout.ALONE);
    endAll(crash);
    shop.entries.put("node4", 5);

    shop.addNode();
    shop.pass(seconds);

    assertThat(shop.failovers).containsExactly("node4");
  }

  @Test
  void aNewNameThatReplacesTheLastPrimaryEndsTheWait() {
    start(Layout.ALONE);
    endAll(/* crash= */ true);
    restart("node3", 0);
    restart("node2", 60);

    shop.addNode();
    shop.pass(15);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void replicasThatRestartBecauseOfTheLossOfThePrimarysNodeDoNotWait() {
    shop.withEntries(1000, 999, 10)
        .start(on -> List.of(on.single("disk").prefers("node1", 100), on.db().after("disk")));

    shop.cluster.crash("node1");
    shop.pass(40);

    assertThat(shop.stops.count("db")).isEqualTo(2);
    assertThat(shop.failovers).containsExactly("node2");
  }
}
