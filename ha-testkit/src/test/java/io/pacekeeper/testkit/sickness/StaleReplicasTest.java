package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.FailingPrimariesTest.Layout;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither rare failures nor past ones give the role to a replica that is behind. */
@Tag("slow")
class StaleReplicasTest {
  private final Shop shop = new Shop(3);

  @AfterEach
  void close() {
    shop.close();
  }

  /** The primary on node1 gains its entries after the promotion, so INFINITY hides them. */
  private void start(Layout layout, int... entries) {
    shop.withEntries(100, 99, 99).start(on -> withoutPreference(layout, on));
    assertThat(shop.placeOf("db")).isEqualTo("node1");
    shop.withEntries(entries).pass(10);
  }

  /** An address that prefers node1 would take the role back there, whatever the scores are. */
  static List<Resource.Builder> withoutPreference(Layout layout, Shop.Services on) {
    return layout == Layout.BESIDE_AN_ADDRESS
        ? List.of(on.single("address"), on.dbBeside("address"))
        : layout.services(on);
  }

  private void failRarely(String id, int times) {
    for (int i = 0; i < times; i++) {
      shop.failOneCheck(id, shop.placeOf("db"));
      shop.pass(100);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ALONE, db",
    "IN_A_GROUP, db",
    "BESIDE_AN_ADDRESS, db",
    "BESIDE_AN_ADDRESS, address",
    "BESIDE_A_CLONE, cache"
  })
  void aWorkingPrimaryStaysUntilAReplicaHasCaughtUp(Layout layout, String id) {
    start(layout, 1000, 700, 10);

    failRarely(id, 4);

    assertThat(shop.failovers).isEmpty();
    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.status().toText())
        .contains("loss of the writes that the replica on node2 lacks (its score is 70");

    shop.withEntries(1000, 1000, 10).pass(10);
    failRarely(id, 1);

    assertThat(shop.failovers).containsExactly("node2");
    assertThat(shop.hasPrimary()).isTrue();
  }

  @Test
  void theRiskIsNamedEvenIfTheReplicaHasPassedTheLastKnownScoreOfThePrimary() {
    start(Layout.ALONE, 1000, 700, 10);
    failRarely("db", 3);

    shop.withEntries(2000, 1700, 10).pass(10);

    assertThat(shop.status().toText())
        .contains("loss of any writes that the replica on node2 lacks, run pk resource move db");
  }

  @Test
  void aReplicaWhoseScoreIsOneCheckOldIsNotBehind() {
    start(Layout.ALONE, 1000, 998, 10);
    failRarely("db", 2);

    shop.failOneCheck("db");
    shop.cluster.await(() -> !shop.hasPrimary());
    shop.withEntries(1000, 1000, 10).pass(10);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aWorkingPrimaryRestartsInPlaceAlthoughThereIsASpareNode() {
    shop.withEntries(1000, 700, 10).start(on -> List.of(on.db().promotable(clone -> clone.max(2))));

    failRarely("db", 4);

    assertThat(shop.failovers).isEmpty();
    assertThat(shop.hasPrimary()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ALONE, db, shutdown",
    "ALONE, db, crash",
    "IN_A_GROUP, db, standby",
    "BESIDE_AN_ADDRESS, db, crash",
    "BESIDE_AN_ADDRESS, address, shutdown",
    "BESIDE_AN_ADDRESS, address, crash"
  })
  void theBestReplicaTakesOverFromALostNodeDespiteItsPast(Layout layout, String id, String end) {
    start(layout, 1000, 1000, 700);
    failRarely(id, 15);
    shop.pass(900);
    assertThat(shop.failovers).isNotEmpty().doesNotContain("node3");
    String primary = shop.placeOf("db");
    shop.resetCounts();

    switch (end) {
      case "crash" -> shop.cluster.crash(primary);
      case "shutdown" -> shop.cluster.node(primary).close();
      default -> shop.cluster.admin().standby(primary).applyAndWait(ofSeconds(60));
    }
    shop.pass(60);

    assertThat(shop.failovers).containsExactly(primary.equals("node1") ? "node2" : "node1");
  }

  private void releaseToNode2() {
    shop.demotionResetsScore = true;
    shop.cluster.node("node1").activation("db").orElseThrow().release();
    shop.pass(5);
    assertThat(shop.failovers).containsExactly("node2");
  }

  @ParameterizedTest
  @CsvSource({"700, node1", "1000, node3"})
  void aReleaseOnlyBreaksATie(int entriesOfNode3, String next) {
    start(Layout.ALONE, 1000, 1000, 700);
    releaseToNode2();
    shop.withEntries(1000, 1000, entriesOfNode3).pass(6);

    shop.cluster.node("node2").close();
    shop.pass(5);

    assertThat(shop.failovers).containsExactly("node2", next);
  }

  @Test
  void aReleaseHoldsIfAnotherNodeIsAbsent() {
    start(Layout.ALONE, 1000, 700, 10);
    shop.cluster.node("node3").close();

    releaseToNode2();
    shop.pass(10);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBanAndANegativeScoreStillHold(boolean banned) {
    start(Layout.ALONE, 1000, 1000, 700);
    releaseToNode2();
    if (banned) {
      shop.cluster.admin().ban("db", "node1").applyAndWait(ofSeconds(60));
    } else {
      shop.withEntries(-1).pass(6);
    }

    shop.cluster.node("node2").close();
    shop.pass(5);

    assertThat(shop.failovers).containsExactly("node2", "node3");
  }

  @Test
  void aColocationStillHolds() {
    shop.withEntries(1000, 900, 700)
        .start(on ->
            List.of(
                on.single("backup").prefers("node2", Score.INFINITY),
                on.db().colocate("backup", -Score.INFINITY, Role.PROMOTED, Role.STARTED)));

    shop.cluster.node("node1").close();
    shop.pass(5);

    assertThat(shop.failovers).containsExactly("node3");
  }
}
