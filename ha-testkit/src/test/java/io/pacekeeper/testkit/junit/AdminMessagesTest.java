package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What administrators are told when a change does less, or more, than they may expect. */
class AdminMessagesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final ClusterAdmin admin = cluster.admin();

  @BeforeEach
  void start() {
    cluster.start(node ->
        node.resource(service("ledger").prefers("node1", 100).build())
            .resource(service("mailer").colocate("ledger", Score.INFINITY).build())
            .resource(service("shard").cloned(clone -> clone.globallyUnique(true)).build())
            .resource(broken("site").ticket("east", LossPolicy.STOP).build()));
    cluster.advance(Duration.ofSeconds(10));
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private static Resource.Builder broken(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          throw new IOException("the disk is full");
        });
  }

  @Test
  void aRefusedMoveNamesWhatTheResourceWouldFollow() {
    assertThatThrownBy(admin.move("mailer", "node2")::apply)
        .hasMessageContainingAll("would not stay", "ledger");
  }

  @Test
  void theNameOfOneInstanceIsRefusedWithTheNameToUse() {
    assertThatThrownBy(admin.move("shard:1", "node1")::apply)
        .hasMessageContainingAll("one instance", "name shard")
        .isInstanceOfSatisfying(
            ChangeRefusedException.class,
            e -> assertThat(e.reason()).isEqualTo(ChangeRefusedException.Reason.UNKNOWN_NAME));
  }

  @Test
  void aMoveNamesTheStickyMoveThatItEnds() {
    admin.as("ann").move("ledger", "node2").sticky().applyAndWait(MINUTE);

    assertThat(admin.as("bob").move("ledger", "node1").apply().messages())
        .contains("this ends the earlier move of ledger to node2: cli-prefer-ledger");
  }

  @Test
  void aWaitForTheWholeClusterReportsWhatFails() {
    assertThat(admin.grantTicket("east").applyAndWait(MINUTE).messages())
        .anyMatch(line -> line.matches("site: start failed on node.: .*the disk is full.*"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDisableInMaintenanceSaysThatNothingStopsYet(boolean ofCluster) {
    (ofCluster ? admin.clusterMaintenance() : admin.nodeMaintenance("node1")).apply();

    assertThat(admin.disable("ledger").apply().messages())
        .contains(
            ofCluster
                ? "ledger keeps running while it is in maintenance or unmanaged"
                : "ledger keeps running on node1 while that node is in maintenance");
  }

  @Test
  void aRebalanceInMaintenanceSaysWhyNothingMoves() {
    admin.clusterMaintenance().apply();

    assertThat(admin.rebalance(5).apply().messages())
        .containsExactly("the cluster is in maintenance; nothing changed");
  }

  @Test
  void theRemedyForADisabledResourceIsToEnableIt() {
    admin.disable("mailer").applyAndWait(MINUTE);

    assertThat(cluster.node("node1").explain("mailer").remedy())
        .startsWith("run pk resource enable mailer");
  }

  @Test
  void aClusterIsNotHealthyWhileARestartWhoseCallerDiedKeepsAResourceStopped() {
    assertThat(status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);

    // What the first step of a restart stores in older versions.
    admin.disable("mailer").ownedBy("restart by o'hara").lasting(MINUTE).applyAndWait(MINUTE);

    assertThat(status().health()).isEqualTo(ClusterStatus.Health.FAILED);
    assertThat(status().warnings())
        .singleElement()
        .asString()
        .endsWith("--owner 'restart by o'\\''hara'");
    cluster.advance(MINUTE.plusSeconds(10));
    assertThat(status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  @Test
  void aRestartIsNoWarningIfSomebodyElseWantsTheResourceStopped() {
    admin.disable("mailer").ownedBy("restart by ann").applyAndWait(MINUTE);
    admin.disable("mailer").ownedBy("zoe").apply();

    assertThat(status().warnings()).isEmpty();
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }
}
