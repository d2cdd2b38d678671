package com.example.release030;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application makes every change of {@link ClusterAdmin}, on the cluster of the testkit. */
@HaCluster(nodes = 2)
class AdministrationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private TestCluster cluster;
  private ClusterAdmin admin;
  private String home;
  private String other;

  @BeforeEach
  void startTheLedger(TestCluster given) {
    cluster = given;
    cluster.start(node -> node.resource(new Service.Ledger()).resource(new Service.Till()));
    admin = cluster.admin().as("ann");
    home = cluster.awaitActive("ledger");
    other = home.equals("node1") ? "node2" : "node1";
  }

  @Test
  void aMoveIsPreviewedAndMade() {
    Change move = admin.move("ledger", other);
    assertThat(move.preview()).anyMatch(line -> line.contains("ledger"));
    assertThat(cluster.activeOn("ledger")).containsExactly(home);

    Change.Outcome outcome = move.apply();
    assertThat(outcome.changed()).isTrue();
    assertThat(outcome.messages()).isNotEmpty();
    assertThat(cluster.activeOn("ledger")).containsExactly(other);

    admin.move("ledger").sticky().applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly(home);
    assertThat(admin.clear("ledger").apply().changed()).isTrue();
    assertThat(admin.clear("ledger").apply().changed()).isFalse();
    assertThat(admin.rebalance(1).apply().changed()).isFalse();
    cluster.assertAtMostOneActive();
  }

  @Test
  void aBanAndAStickyMoveAreCleared() {
    admin.ban("ledger", home).lasting(HOUR).applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly(other);
    assertThat(admin.clear("ledger", home).apply().changed()).isTrue();

    admin.move("ledger", home).sticky(HOUR).applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly(home);
  }

  @Test
  void aServiceIsDisabledWhileAnyOwnerWantsIt() {
    admin.disable("ledger").because("upgrade").applyAndWait(MINUTE);
    admin.disable("ledger").ownedBy("backup").lasting(HOUR).because("copy").apply();
    assertThat(ledger().stoppedClaims())
        .extracting(ClusterStatus.Claim::owner, ClusterStatus.Claim::reason)
        .containsExactlyInAnyOrder(tuple("ann", "upgrade"), tuple("backup", "copy"));

    admin.enable("ledger").apply();
    cluster.advance(Duration.ofSeconds(5));
    assertThat(cluster.activeOn("ledger")).isEmpty();
    admin.enable("ledger").ownedBy("backup").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aNodeInStandbyIsEmpty() {
    cluster.node(other).admin().standby(home).applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly(other);

    admin.endStandby(home).ofEverybody().apply();
    assertThat(status().nodes()).noneMatch(ClusterStatus.NodeStatus::standby);
  }

  @Test
  void maintenanceBeginsAndEnds() {
    admin.resourceMaintenance("ledger").applyAndWait(MINUTE);
    admin.nodeMaintenance(other).apply();
    admin.clusterMaintenance().apply();
    assertThat(ledger().maintenanceClaims()).hasSize(1);
    assertThat(status().nodes()).anyMatch(ClusterStatus.NodeStatus::maintenance);
    assertThat(status().maintenanceMode()).isTrue();

    admin.endClusterMaintenance().apply();
    admin.endNodeMaintenance(other).apply();
    admin.endResourceMaintenance("ledger").apply();
    assertThat(ledger().maintenanceClaims()).isEmpty();
    assertThat(status().nodes()).noneMatch(ClusterStatus.NodeStatus::maintenance);
    assertThat(status().maintenanceMode()).isFalse();
  }

  @Test
  void theTillFollowsItsTicket() {
    admin.grantTicket("site").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("till")).hasSize(1);
    admin.standbyTicket("site").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("till")).isEmpty();
    assertThat(admin.revokeTicket("site").forced().apply().changed()).isTrue();
  }

  @Test
  void aPropertyIsSetAndUnset() {
    admin.setProperty("stop-all-resources", "true").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).isEmpty();
    admin.unsetProperty("stop-all-resources").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aRestartGivesANewTokenAndACleanupIsAnswered() {
    long token = ledger().active().get(0).fencingToken();
    admin.restart("ledger").apply();
    assertThat(ledger().active().get(0).fencingToken()).isGreaterThan(token);

    assertThat(admin.cleanup("ledger").on(home).apply().changed()).isTrue();
    assertThat(admin.cleanupAll().apply().changed()).isTrue();
  }

  @Test
  void aRefusalHasAReason() {
    assertRefused(Reason.UNKNOWN_NAME, () -> admin.disable("unknown").apply());
    assertRefused(Reason.INVALID, () -> admin.standby(home).lasting(HOUR.negated()));
    admin.standby(other).applyAndWait(MINUTE);
    assertRefused(Reason.NOT_POSSIBLE, () -> admin.move("ledger", other).apply());
  }

  private static void assertRefused(Reason reason, Runnable change) {
    assertThatExceptionOfType(ChangeRefusedException.class)
        .isThrownBy(change::run)
        .extracting(ChangeRefusedException::reason)
        .isEqualTo(reason);
  }

  private ClusterStatus status() {
    return cluster.node(home).status();
  }

  private ClusterStatus.ResourceStatus ledger() {
    return status().resources().stream()
        .filter(resource -> resource.id().equals("ledger"))
        .findFirst()
        .orElseThrow();
  }
}
