package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example of docs/administration.md. */
class AdminPageTest {
  static void moveLedger(HaNode node, String to) {
    Change move = node.admin().move("ledger", to);
    move.preview().forEach(System.out::println);
    move.applyAndWait(Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anApplicationMovesAServiceAndWaitsForIt(boolean inMemory) {
    try (TestCluster cluster = inMemory ? TestCluster.inMemory(2) : TestCluster.onZooKeeper(2)) {
      cluster.start(
          node -> node.resource(Resource.whileOpen("ledger", activation -> () -> {}).build()));
      String from = cluster.awaitActive("ledger");
      String to = from.equals("node1") ? "node2" : "node1";
      cluster.await(() -> cluster.node(from).status().health() == ClusterStatus.Health.HEALTHY);

      moveLedger(cluster.node(from), to);

      assertThat(cluster.activeOn("ledger")).containsExactly(to);
    }
  }
}
