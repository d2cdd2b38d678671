package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Role;
import io.pacekeeper.testkit.sickness.FailingPrimariesTest.Layout;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The primary on node1 goes while the replica on node2 is away. */
@Tag("slow")
class AbsentReplicasTest {
  /** The seconds of an ordinary failover, which waits for the lease. */
  private static final int FAILOVER = 25;

  @AutoClose private final Shop shop = new Shop(3);

  private void start(Layout layout, int... entries) {
    shop.withEntries(entries).start(layout::services);
    assertThat(shop.placeOf("db")).isEqualTo("node1");
  }

  private void crash(String node, int thenSeconds) {
    shop.cluster.crash(node);
    shop.pass(thenSeconds);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALONE", "IN_A_GROUP", "BESIDE_AN_ADDRESS"})
  void theRoleWaitsForABetterReplica(Layout layout) {
    start(layout, 1000, 999, 10);
    shop.cluster.node("node2").close();
    shop.pass(120);
    crash("node1", 200);

    shop.restart("node2");
    shop.pass(130);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aReplicaThatReturnsDuringTheWaitDoesNotPassTheLastPrimary() {
    start(Layout.ALONE, 1000, 999, 10);
    shop.cluster.node("node2").close();
    shop.cluster.node("node1").close();
    shop.pass(10);
    assertThat(shop.status().toText()).contains("for its last primary on node1");

    shop.restart("node2");
    shop.pass(60);
    shop.restart("node1");
    shop.pass(10);

    assertThat(shop.hasPrimary()).isTrue();
    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void theRoleWaitsForABetterReplicaThatIsRestarting() {
    start(Layout.ALONE, 1000, 999, 10);
    shop.startSeconds.put("db node2", 15);
    shop.cluster.node("node2").close();
    shop.restart("node2");

    shop.cluster.node("node1").close();
    shop.pass(310);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aFailingPrimaryDoesNotGiveWayToTheWorstReplicaDuringAStandbyOfTheBest() {
    start(Layout.ALONE, 1000, 999, 10);
    shop.cluster.admin().standby("node2").applyAndWait(ofSeconds(60));

    shop.ailments.add("check db node1");
    shop.pass(120);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void aSwitchoverEndsTheWaitAndTheAbsentReplicaIsPassedOverForGood() {
    start(Layout.ALONE, 1000, 999, 10);
    crash("node2", 10);
    crash("node1", FAILOVER);
    shop.cluster.admin().switchover("db", "node3").applyAndWait(ofSeconds(60));
    shop.withEntries(10);
    shop.restart("node1");
    shop.pass(30);

    crash("node3", FAILOVER);

    assertThat(shop.failovers).containsExactly("node3", "node1");
  }

  @Test
  void aReplicaIsForgottenWhenThePrimaryHasRunFiveMinutesWithoutIt() {
    start(Layout.ALONE, 1000, 999, 10);
    crash("node2", 330);

    crash("node1", FAILOVER);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void aReplicaThatIsAsGoodTakesOverAtOnce() {
    start(Layout.ALONE, 1000, 999, 999);
    crash("node2", 10);

    crash("node1", FAILOVER);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void aConstraintCountsInTheComparison() {
    shop.withEntries(1000, 999, 990)
        .start(on ->
            List.of(
                on.db().prefers("node1", 100, Role.PROMOTED).prefers("node3", 10, Role.PROMOTED)));
    crash("node2", 10);

    crash("node1", FAILOVER);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void aPreferenceAloneIsNoReasonToWait() {
    shop.withEntries(1000, 1000, 1000)
        .start(on ->
            List.of(
                on.db().prefers("node1", 100, Role.PROMOTED).prefers("node2", 10, Role.PROMOTED)));
    crash("node1", FAILOVER);

    crash("node2", FAILOVER);

    assertThat(shop.failovers).containsExactly("node2", "node3");
  }

  @Test
  void aReplicaWhoseStartHasBegunBeforeThePrimaryWasLostTakesOver() {
    start(Layout.ALONE, 1000, 1000, 1000);
    crash("node2", 0);
    crash("node3", 30);
    shop.startSeconds.put("db node3", 15);
    shop.restart("node3");
    shop.pass(6);

    crash("node1", FAILOVER);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void theFiveMinutesDoNotRunWhileAMemberOfTheGroupIsDisabled() {
    shop.withEntries(1000, 999, 10)
        .start(on ->
            List.of(
                on.db().group("store", 1),
                on.single("proxy").promotable(clone -> clone.interleave(true)).group("store", 2)));
    shop.cluster.admin().disable("proxy").applyAndWait(ofSeconds(60));
    crash("node2", 10);
    crash("node1", 600);

    shop.cluster.admin().enable("proxy").apply();
    shop.pass(120);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void theStatusNamesNoWaitWhileThePrimaryRestartsInPlace() {
    start(Layout.ALONE, 1000, 999, 10);
    crash("node2", 30);
    shop.startSeconds.put("db node1", 15);

    shop.failOneCheck("db", "node1");
    shop.pass(5);

    assertThat(shop.hasPrimary()).isFalse();
    assertThat(shop.status().toText()).doesNotContain("waits until");
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "shutdown", "standby"})
  void theOnlyReplicaTakesOverAtOnceEvenIfItHasJustStartedAndIsBehind(String how) {
    start(Layout.ALONE, 1000, 10, 10);
    crash("node2", 0);
    crash("node3", 30);
    shop.restart("node3");
    shop.cluster.await(() -> shop.cluster.activeOn("db").contains("node3"));
    shop.cluster.advance(ofMillis(1100));

    switch (how) {
      case "crash" -> {
        shop.pass(2); // Only the next renewal of its lease shows that the primary was still alive.
        crash("node1", FAILOVER);
      }
      case "shutdown" -> shop.cluster.node("node1").close();
      default -> shop.cluster.admin().standby("node1").apply();
    }
    shop.pass(2);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void aReplicaThatStartsAfterThePrimarysHostIsLostHasNotOutlivedIt() {
    start(Layout.ALONE, 1000, 10, 10);
    crash("node3", 30);
    crash("node2", 5);
    shop.cluster.cutOff("node1");

    shop.restart("node3");
    shop.pass(120);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void aReplicaThatStartsBeforeTheLossIsNoticedHasNotOutlivedThePrimary() {
    shop.withEntries(10, 1000, 10).start(on -> List.of(on.db()));
    assertThat(shop.placeOf("db")).isEqualTo("node2");
    shop.cluster.admin().standby("node1").applyAndWait(ofSeconds(60));
    crash("node3", 30);

    shop.cluster.crash("node2");
    shop.cluster.admin().endStandby("node1").apply();
    shop.pass(120);

    assertThat(shop.failovers).isEmpty();
  }

  @Test
  void replicasThatRestartBecauseADependencyWasOnTheLostHostTakeOver() {
    shop.withEntries(1000, 999, 10)
        .start(on -> List.of(on.single("disk").prefers("node1", 100), on.db().after("disk")));

    shop.cluster.cutOff("node1");
    shop.pass(40);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aRolloutThatReplacesAllNamesNeverWaits() {
    start(Layout.ALONE, 1000, 999, 999);

    for (String old : List.of("node2", "node3", "node1")) {
      shop.entries.put("node" + (shop.cluster.nodes().size() + 1), 500);
      shop.addNode();
      shop.pass(5);
      shop.cluster.node(old).close();
      shop.pass(3);
    }

    assertThat(shop.failovers).hasSize(1);
  }
}
