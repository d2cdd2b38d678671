package com.example.release0110;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jdbc.StaleTokenException;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.ScriptedFencingDevice;
import io.pacekeeper.testkit.ScriptedFencingDevice.Course;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What operators see and change, and how the cluster gets through faults. */
@HaCluster(nodes = 3)
class OperationsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void anAdministratorMovesAndStopsAService(TestCluster cluster) {
    startLedger(cluster, node -> {});
    ClusterAdmin admin = cluster.admin();

    Change move = admin.move("ledger", "node2").sticky();
    assertThat(move.preview()).anyMatch(step -> step.contains("node2"));
    assertThat(move.applyAndWait(MINUTE).changed()).isTrue();
    assertThat(cluster.node("node1").explain("ledger").assignedTo()).isEqualTo("node2");

    admin.clear("ledger").apply();
    admin.ban("ledger", "node1").lasting(Duration.ofHours(1)).apply();
    admin.standby("node2").ownedBy("backup").because("nightly copy").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly("node3");
    assertThat(cluster.node("node1").status().nodes())
        .filteredOn(NodeStatus::standby)
        .extracting(NodeStatus::name)
        .containsExactly("node2");
    assertThat(admin.endStandby("node2").ownedBy("backup").apply().changed()).isTrue();

    admin.disable("ledger").ownedBy("ann").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).isEmpty();
    admin.enable("ledger").ofEverybody().applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
    assertThatThrownBy(() -> admin.move("ledger", "node9").apply())
        .isInstanceOf(ChangeRefusedException.class);
  }

  @Test
  void listenersMetersAndTheStatusShowAFailover(TestCluster cluster) {
    List<String> heard = new CopyOnWriteArrayList<>();
    ClusterListener failovers =
        event -> {
          if (event instanceof ClusterEvent.ResourcesMoved moved
              && moved.cause() == MoveCause.NODE_LOST) {
            heard.add(moved.resources() + " left " + moved.from());
          }
        };
    startLedger(cluster, node -> node.listener(failovers));
    HaNode node2 = cluster.node("node2");
    cluster.admin().ban("ledger", "node3").apply();
    cluster.await(() -> node2.status().health() == Health.HEALTHY);
    node2.addListener(
        "ledger",
        new ResourceListener() {
          @Override
          public void started(Activation activation) {
            heard.add("started " + activation.resource());
          }
        });
    MeterRegistry registry = new SimpleMeterRegistry();
    new PacekeeperMetrics(node2).bindTo(registry);

    cluster.crash("node1");

    cluster.await(() -> heard.size() == 2 && node2.locate("ledger").isPresent());
    assertThat(heard).containsExactlyInAnyOrder("[ledger] left node1", "started ledger");
    assertThat(node2.locate("ledger").orElseThrow().published()).isEqualTo(Ledger.ADDRESS);
    assertThat(node2.localStatus().state()).isEqualTo(LocalStatus.State.ONLINE);
    assertThat(node2.status().health()).isEqualTo(Health.DEGRADED);
    assertThat(node2.status().problems()).anyMatch(problem -> problem.contains("node1"));
    assertThat(registry.get("pacekeeper.resource.active").gauge().value()).isOne();
    assertThat(registry.get("pacekeeper.resource.starts").counter().count()).isOne();
  }

  @Test
  void theNextLevelFencesAHostIfTheFirstFails(TestCluster cluster) {
    ScriptedFencingDevice board = new ScriptedFencingDevice().always(Course.FAIL);
    List<String> switchedOff = new CopyOnWriteArrayList<>();
    FencingDevice strip =
        target -> {
          switchedOff.add(target.port());
          return FencingResult.succeeded();
        };
    FencingDeviceDefinition outlets =
        FencingDeviceDefinition.builder("strip")
            .host("node1", "outlet1")
            .timeout(Duration.ofSeconds(20))
            .build();
    startLedger(
        cluster,
        node ->
            node.fencingDevice(FencingDeviceDefinition.builder("board").build(), board)
                .fencingDevice(outlets, strip)
                .fencingTopology(FencingTopology.forNode("node1").level("board").level("strip")));
    cluster.switchOffFencedNodes();
    cluster.advance(MINUTE);

    cluster.cutOff("node1");

    cluster.awaitMove("ledger", "node1");
    cluster.await(() -> !switchedOff.isEmpty());
    assertThat(switchedOff).containsExactly("outlet1");
    assertThat(board.calls()).isNotEmpty().allMatch(call -> call.contains("node1"));
    cluster.assertAtMostOneActive();
  }

  @Test
  void peersKeepAServiceRunningWithoutTheStore(TestCluster cluster) {
    startLedger(cluster, node -> node.peerPort(7400));
    Activation ledger = cluster.node("node1").activation("ledger").orElseThrow();
    cluster.advance(Duration.ofSeconds(20));

    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(MINUTE);

    assertThat(ledger.isValid()).isTrue();
    assertThat(ledger.runsOnPromises()).isTrue();
    cluster.nodes().forEach(cluster::reconnect);
  }

  @Test
  void aRollingDeploymentAddsAService(TestCluster cluster) {
    startLedger(cluster, node -> node.application("shop", 1));
    Resource mail = ServicesTest.idle("mail").build();

    cluster.rollOut(node -> node.application("shop", 2).resource(new Ledger()).resource(mail));

    cluster.awaitActive("ledger");
    cluster.awaitActive("mail");
    cluster.assertAtMostOneActive();
  }

  @Test
  void theDatabaseRefusesTheWriteOfAnOldActivation(TestCluster cluster) throws SQLException {
    startLedger(cluster, node -> {});
    FencedJdbc old = FencedJdbc.of(cluster.node("node1").activation("ledger").orElseThrow());
    cluster.crash("node1");
    HaNode next = cluster.node(cluster.awaitMove("ledger", "node1"));
    FencedJdbc current = FencedJdbc.of(next.activation("ledger").orElseThrow());

    try (Connection db = DriverManager.getConnection("jdbc:h2:mem:");
        Statement sql = db.createStatement()) {
      sql.execute(FencedJdbc.ddl());
      sql.execute("create table booking (amount int)");
      old.run(db, same -> sql.execute("insert into booking values (1)"));
      current.claim(db);

      assertThatThrownBy(() -> old.run(db, same -> sql.execute("insert into booking values (2)")))
          .isInstanceOf(StaleTokenException.class);
      current.run(db, same -> sql.execute("insert into booking values (4)"));
      ResultSet sum = sql.executeQuery("select sum(amount) from booking");
      sum.next();
      assertThat(sum.getInt(1)).isEqualTo(5);
    }
  }

  private static void startLedger(TestCluster cluster, Consumer<NodeBuilder<?>> options) {
    cluster.start(node -> options.accept(node.resource(new Ledger())));
    assertThat(cluster.awaitActive("ledger")).isEqualTo("node1");
  }
}
