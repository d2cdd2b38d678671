package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.Shop.Services;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failing primary is replaced whenever that loses nothing, and the role never waits for long. */
@Tag("slow")
class TakeoversTest {
  @AutoClose private final Shop shop = new Shop(3);

  private static List<Resource.Builder> alone(Services on) {
    return List.of(on.db());
  }

  private static List<Resource.Builder> withAnAddress(Services on) {
    return List.of(on.single("address").prefers("node1", 1), on.dbBeside("address"));
  }

  private void start(Function<Services, List<Resource.Builder>> services, int... entries) {
    shop.withEntries(entries).start(services);
    assertThat(shop.placeOf("db")).isEqualTo("node1");
  }

  private void breakThePrimaryAndItsLinks() {
    shop.replicasCheckTheirLink = true;
    shop.ailments.add("check db node1");
  }

  /** Lets time pass, and returns the most seconds in a row without a primary. */
  private int longestVacancyIn(int seconds) {
    int longest = 0;
    for (int second = 0, vacant = 0; second < seconds; second++) {
      shop.pass(1);
      vacant = shop.hasPrimary() ? 0 : vacant + 1;
      longest = Math.max(longest, vacant);
    }
    return longest;
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "address"})
  void aPrimaryWhoseCheckWaits90SecondsForProgressFailsOver(String id) {
    start(TakeoversTest::withAnAddress, 1000, 1000, 1000);

    shop.ailments.add("stall " + id + " node1");
    shop.pass(300);

    assertThat(shop.failovers).hasSize(1).doesNotContain("node1");
  }

  @Test
  void anEqualReplicaTakesOverAlthoughTheSickPrimaryMakesItFail() {
    start(TakeoversTest::alone, 1000, 1000, 1000);
    shop.cluster.nodes().forEach(node -> shop.startSeconds.put("db " + node, 15));

    breakThePrimaryAndItsLinks();
    shop.pass(180);

    assertThat(shop.failovers).hasSize(1);
    shop.pass(600);
    assertThat(shop.failovers).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaThatIsBehindTakesOverOnlyByTheAdvisedCommand(boolean address) {
    start(address ? TakeoversTest::withAnAddress : TakeoversTest::alone, 1000, 990, 10);
    breakThePrimaryAndItsLinks();
    shop.pass(600);
    assertThat(shop.failovers).isEmpty();
    assertThat(shop.status().toText())
        .contains("the writes that the replica on node2 lacks (its score is 990")
        .contains(address ? "move address node2" : "move db node2 --promoted");
    shop.cluster.await(() -> !shop.cluster.activeOn("db").contains("node2"));
    shop.pass(1);

    var admin = shop.cluster.admin();
    (address ? admin.move("address", "node2") : admin.switchover("db", "node2"))
        .applyAndWait(ofMinutes(2));
    shop.pass(300);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void theRoleDoesNotWaitForAReplicaThatFailsInEachStart() {
    start(TakeoversTest::alone, 1000, 1000, 10);
    shop.ailments.add("report db node2");
    breakThePrimaryAndItsLinks();

    assertThat(longestVacancyIn(900)).isLessThanOrEqualTo(60);
    assertThat(shop.failovers).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterThePrimaryHasGoneTheRoleDoesNotWaitForAReplicaThatIsStarting(boolean lost) {
    start(on -> List.of(on.db().startTimeout(ofMinutes(5))));
    shop.startSeconds.put("db node2", 110);
    shop.cluster.node("node2").close();
    shop.restart("node2");
    shop.pass(2);

    if (lost) {
      shop.cluster.crash("node1");
    } else {
      shop.cluster.node("node1").close();
    }
    shop.pass(lost ? 30 : 2);

    assertThat(shop.failovers).containsExactly("node3");
    shop.pass(200);
    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void theAddressGoesToThatRunningReplicaToo() {
    start(on -> List.of(on.single("address"), on.dbBeside("address").startTimeout(ofMinutes(5))));
    shop.startSeconds.put("db node2", 110);
    shop.cluster.node("node2").close();
    shop.restart("node2");
    shop.pass(2);

    shop.cluster.node("node1").close();
    shop.pass(5);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void afterTheLossOfThePrimaryItsAddressGoesToTheBestReplica() {
    start(TakeoversTest::withAnAddress, 1000, 10, 990);

    shop.cluster.crash("node1");
    shop.pass(60);

    assertThat(shop.failovers).containsExactly("node3");
  }

  @Test
  void theRoleWaitsForAStartingReplicaThatALocationPrefers() {
    start(
        on ->
            List.of(
                on.single("address").prefers("node1", 100).prefers("node2", 50),
                on.dbBeside("address")),
        1000,
        1000,
        10);
    shop.startSeconds.put("db node2", 10);
    shop.cluster.node("node2").close();
    shop.restart("node2");
    shop.pass(1);

    shop.cluster.node("node1").close();
    shop.pass(60);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aPrimaryThatRestartsWithoutItsDataYieldsAlsoIfItsDemotionResetsItsScore() {
    shop.demotionResetsScore = true;
    start(TakeoversTest::alone, 1000, 990, 10);
    shop.entries.put("node1", 5);

    shop.failOneCheck("db");
    shop.pass(30);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void ignoredFailuresOfAReplicaDoNotDelayItsTakeover() {
    start(
        on ->
            List.of(
                on.unchecked("db")
                    .promotable(clone -> clone.interleave(true))
                    .monitor(ofSeconds(5), ofSeconds(20), OnFail.IGNORE, Role.STARTED)
                    .monitor(ofSeconds(4), ofSeconds(20), OnFail.RESTART, Role.PROMOTED)),
        1000,
        999,
        10);

    breakThePrimaryAndItsLinks();
    shop.pass(30);

    assertThat(shop.failovers).containsExactly("node2");
  }

  @Test
  void aSwitchoverWaitsForNoRestartThatCannotCome() {
    start(TakeoversTest::alone, 1000, 990, 10);
    shop.cluster.failMonitor("db", "node2");
    shop.cluster.admin().standby("node2").applyAndWait(ofMinutes(1));
    Instant before = shop.status().lastUpdated();

    assertThatThrownBy(
            () -> shop.cluster.admin().switchover("db", "node2").applyAndWait(ofMinutes(2)))
        .isInstanceOf(ChangeRefusedException.class);

    assertThat(shop.status().lastUpdated()).isBefore(before.plusSeconds(5));
  }

  @Test
  void ifConstraintsKeepTheRoleOnItsNodeTheStatusNamesOneAndTheAddressStays() {
    start(on ->
        List.of(
            on.single("address").prefers("node1", 1),
            on.dbBeside("address")
                .prefers("node2", -Score.INFINITY, Role.PROMOTED)
                .prefers("node3", -Score.INFINITY, Role.PROMOTED)));

    shop.ailments.add("check address node1");
    shop.pass(180);

    assertThat(shop.status().toText()).contains("lift the constraint 'location node2'");
    shop.ailments.clear();
    shop.pass(60);
    assertThat(shop.hasPrimary()).isTrue();
  }
}
