package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.Shop.Services;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A primary gives its role only to the best other copy, and to a worse one only if it is stable.
 */
class FailingPrimariesTest {
  private final Shop shop = new Shop(3);

  /** How the primary on node1 is tied. */
  enum Layout {
    ALONE,
    PINNED,
    BESIDE_AN_ADDRESS,
    BESIDE_A_CLONE,
    IN_A_GROUP;

    List<Resource.Builder> services(Services on) {
      return switch (this) {
        case ALONE -> List.of(on.db());
        case PINNED -> List.of(on.db().prefers("node1", Score.INFINITY, Role.PROMOTED));
        case BESIDE_AN_ADDRESS ->
            List.of(on.single("address").prefers("node1", 100), on.dbBeside("address"));
        case BESIDE_A_CLONE ->
            List.of(
                on.single("cache").cloned(clone -> clone.interleave(true)),
                on.db().colocate("cache", Score.INFINITY).after("cache"));
        case IN_A_GROUP ->
            List.of(
                Resource.of("proxy", QuietAgent::new)
                    .promotable(clone -> clone.interleave(true))
                    .group("all", 0),
                on.db().group("all", 1));
      };
    }
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private void start(Function<Services, List<Resource.Builder>> services, int... entries) {
    shop.withEntries(entries).start(services);
    assertThat(shop.placeOf("db")).isEqualTo("node1");
  }

  private void cureAndExpectThePrimaryWithinAMinute() {
    shop.ailments.clear();
    shop.sickAsPrimary.clear();
    shop.pass(60);
    assertThat(shop.hasPrimary()).isTrue();
  }

  @Test
  void checksThatFailOnAllNodesForTwentySecondsLeaveTheRoleWithTheBestCopy() {
    aSharedCauseMovesNoPrimary(Layout.ALONE, 20);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "ALONE, 60",
    "ALONE, 400",
    "PINNED, 60",
    "BESIDE_AN_ADDRESS, 60",
    "BESIDE_A_CLONE, 60",
    "IN_A_GROUP, 60"
  })
  void aSharedCauseMovesNoPrimary(Layout layout, int seconds) {
    start(layout::services, 1000, 990, 10);

    shop.everywhere("check db");
    shop.pass(seconds);

    cureAndExpectThePrimaryWithinAMinute();
    shop.pass(60);
    assertThat(shop.failovers).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void aPrimaryThatIsSickAloneFailsOverOnceToTheBestCopy(Layout layout) {
    start(layout::services, 1000, 10, 990);

    shop.ailments.add("check db node1");
    shop.pass(20);

    assertThat(shop.failovers).containsExactly("node3");
    shop.pass(700);
    assertThat(shop.failovers).containsExactly("node3");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"check, ALONE", "start, ALONE", "check, BESIDE_AN_ADDRESS"})
  void theRoleDoesNotPassToAWorseCopyAndTheStatusNamesTheRisk(String ailment, Layout layout) {
    start(layout::services, 1000, 990, 10);
    shop.ailments.addAll(List.of("check db node2", ailment + " db node2"));
    shop.pass(30);

    shop.ailments.addAll(List.of("check db node1", ailment + " db node1"));
    shop.pass(90);

    for (int second = 0; second < 400; second += 7) {
      shop.pass(7);
      assertThat(shop.status().health()).as("at %s s", second).isEqualTo(Health.FAILED);
      assertThat(shop.status().toText())
          .contains("loss of the writes that the replica on node3 lacks (its score is 10,")
          .contains(layout == Layout.ALONE ? "move db node3 --promoted" : "move address node3");
    }
    assertThat(shop.failovers).isEmpty();
    shop.ailments.removeIf(one -> one.endsWith("node2"));
    shop.pass(360);
    assertThat(shop.failovers).as("once the best copy is stable").containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void copiesThatFailOnlyAsThePrimaryGetTwoTurnsEachAndTheWorstGetsNone() {
    start(Layout.ALONE::services, 1000, 990, 10);

    shop.sickAsPrimary.addAll(shop.cluster.nodes());
    shop.pass(1800);

    assertThat(shop.failovers).doesNotContain("node3").hasSizeLessThanOrEqualTo(4);
    cureAndExpectThePrimaryWithinAMinute();
  }

  @Tag("slow")
  @Test
  void amongEqualCopiesTheRoleFindsTheCopyThatIsWell() {
    start(Layout.ALONE::services);

    shop.sickAsPrimary.addAll(List.of("node1", "node2"));
    shop.pass(60);

    assertThat(shop.failovers).containsExactly("node2", "node3");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyThatMustNotBePromotedIsNotWaitedFor(boolean byColocation) {
    start(
        on ->
            List.of(
                on.single("backup").prefers("node2", Score.INFINITY),
                byColocation
                    ? on.db().colocate("backup", -Score.INFINITY, Role.PROMOTED, Role.STARTED)
                    : on.db().prefers("node2", -Score.INFINITY, Role.PROMOTED)),
        1000,
        990,
        900);

    shop.ailments.add("check db node1");
    shop.pass(20);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"ALONE, db", "BESIDE_AN_ADDRESS, address"})
  void aPrimaryThatFailsEveryEightySecondsFailsOverAtItsThirdFailure(Layout layout, String id) {
    start(layout::services, 1000, 1000, 1000);

    for (int i = 0; i < 3; i++) {
      assertThat(shop.failovers).isEmpty();
      shop.failOneCheck(id);
      shop.pass(80);
    }

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHungCheckAndAReportedFailureAlwaysCount(boolean hangs) {
    // Only a primary that hangs gives way to a replica that is behind.
    start(Layout.ALONE::services, 1000, hangs ? 990 : 1000, 10);

    for (int i = 0; i < 3; i++) {
      if (hangs) {
        shop.ailments.add("hang db node1");
        shop.pass(25);
        shop.ailments.clear();
      } else {
        shop.cluster.node("node1").activation("db").orElseThrow().failed("it broke");
      }
      shop.pass(80);
    }

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"check cache", "start cache"})
  void aCloneThatFailsUnderAllCopiesMovesNoPrimary(String ailment) {
    start(Layout.BESIDE_A_CLONE::services, 1000, 1000, 10);

    shop.ailments.addAll(List.of("check cache node2", "check cache node3"));
    shop.pass(5);
    shop.everywhere("check cache");
    shop.everywhere(ailment);
    shop.pass(300);

    cureAndExpectThePrimaryWithinAMinute();
    assertThat(shop.failovers).isEmpty();
  }

  @Tag("slow")
  @Test
  void afterARestartForTheSakeOfADependencyTheLastPrimaryWinsATie() {
    start(on -> List.of(on.single("disk"), on.db().after("disk")), 5, 5, 5);
    shop.cluster.admin().switchover("db", "node3").applyAndWait(ofSeconds(60));
    shop.resetCounts();

    shop.failOneCheck("disk");
    shop.pass(30);
    shop.cluster.admin().restart("disk").applyAndWait(ofSeconds(60));
    shop.pass(30);

    assertThat(shop.stops.count("db")).isEqualTo(6);
    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).isEmpty();
  }

  @Tag("slow")
  @Test
  void aCopyThatIsStillStartingDisplacesNobodyUntilItReportsABetterScore() {
    shop.primaryScoresInfinity = false;
    start(Layout.ALONE::services, 0, 0, 0);

    shop.cluster.node("node2").close();
    shop.restart("node2");
    shop.pass(30);
    assertThat(shop.stops.count("db")).isEqualTo(1);
    assertThat(shop.failovers).isEmpty();

    shop.entries.put("node2", 7);
    shop.pass(10);
    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void aPrimaryThatRestartsWithoutItsDataYieldsEvenToACopyThatHasJustFailed() {
    start(Layout.ALONE::services, 1000, 990, 10);
    shop.everywhere("check db");
    shop.cluster.await(() -> !shop.cluster.node("node1").isActive("db"));
    shop.pass(100);
    shop.cluster.await(() -> shop.cluster.activeOn("db").isEmpty());

    shop.entries.put("node1", 0);

    cureAndExpectThePrimaryWithinAMinute();
    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void aCopyThatHasLostTheRoleOnceGetsItBackWhenItIsStableButNotASecondTime() {
    start(Layout.ALONE::services, 1000, 1000, 10);
    for (String sick : List.of("node1", "node2", "node1")) {
      shop.ailments.add("check db " + sick);
      shop.pass(20);
      shop.ailments.clear();
      shop.pass(330);
    }
    assertThat(shop.failovers).containsExactly("node2", "node1", "node2");

    shop.ailments.add("check db node2");
    shop.pass(40);

    assertThat(shop.failovers).hasSize(3);
    assertThat(shop.status().toText())
        .contains("if it keeps failing only on node2, run pk resource move db node1");
  }

  @Tag("slow")
  @Test
  void ifThePrimaryCannotStartItsBestCopyNeedNotBeWell() {
    start(Layout.ALONE::services, 1000, 990, 10);
    shop.cluster.failMonitor("db", "node2");

    shop.ailments.addAll(List.of("check db node1", "start db node1"));
    shop.pass(15);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void anEarlierPrimaryThatIsDownRanksWithWhatItsSuccessorHadCopied() {
    start(Layout.ALONE::services, 100, 90, 10);
    shop.withEntries(1000, 1000, 500).pass(10);

    for (String node : List.of("node1", "node2")) {
      shop.ailments.addAll(List.of("check db " + node, "start db " + node));
      shop.pass(60);
    }

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void aSpareNodeDoesNotGetTheRoleInASharedCause() {
    start(on -> List.of(on.db().promotable(clone -> clone.max(2))), 1000, 990, 10);

    shop.everywhere("check db");
    shop.pass(30);
    shop.ailments.clear();
    shop.pass(120);

    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).doesNotContain("node3");
  }

  @Tag("slow")
  @Test
  void aMoveOfTheAddressReachesACopyThatHasJustFailed() {
    start(on -> List.of(on.single("address"), on.dbBeside("address")), 1000, 990, 10);
    shop.cluster.failMonitor("db", "node2");
    shop.pass(15);

    shop.cluster.admin().move("address", "node2").applyAndWait(ofSeconds(60));
    shop.pass(10);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Tag("slow")
  @Test
  void ifNoCopyCanStartTheAddressStillLeavesItsSickNode() {
    start(Layout.BESIDE_AN_ADDRESS::services, 1000, 990, 10);
    shop.everywhere("check db");
    shop.everywhere("start db");
    shop.pass(30);

    shop.ailments.addAll(List.of("check address node1", "start address node1"));
    shop.pass(30);

    assertThat(shop.cluster.activeOn("address")).hasSize(1).doesNotContain("node1");
  }

  @Tag("slow")
  @Test
  void theLossOfThePrimarysNodePromotesWhatIsLeftAfterFiveMinutes() {
    start(Layout.ALONE::services, 1000, 990, 10);
    shop.ailments.addAll(List.of("check db node2", "start db node2"));
    shop.pass(30);

    shop.cluster.crash("node1");
    shop.pass(300);
    assertThat(shop.failovers).isEmpty();
    assertThat(shop.status().toText())
        .contains("its instance on node2, whose last score was 990", "node3, whose score is 10");
    shop.pass(30);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Tag("slow")
  @Test
  void aSwitchoverReachesACopyThatHasJustFailed() {
    start(Layout.ALONE::services, 1000, 990, 10);
    shop.cluster.failMonitor("db", "node3");
    shop.pass(5);

    shop.cluster.admin().switchover("db", "node3").applyAndWait(ofSeconds(60));

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Tag("slow")
  @Test
  void aServiceWithAMigrationThresholdKeepsTheRulesOfPacemaker() {
    start(on -> List.of(on.db().migrationThreshold(2)), 1000, 990, 10);

    shop.ailments.addAll(List.of("check db node1", "check db node2"));
    shop.pass(30);

    assertThat(shop.failovers).endsWith("node3");
  }
}
