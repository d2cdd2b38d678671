package io.pacekeeper.examples.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.examples.Ledger;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@HaCluster(nodes = 3)
class LedgerFailoverTest {
  @Test
  void anotherNodeTakesOver(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    String first = cluster.awaitActive("ledger");
    cluster.crash(first);
    String second = cluster.awaitMove("ledger", first);
    assertNotEquals(first, second);
    cluster.assertAtMostOneActive();
  }

  @Test
  void aNodeWithoutConnectionKnowsThatItIsNotActive(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    HaNode node = cluster.node(cluster.awaitActive("ledger"));
    cluster.cutOff(node.name());
    cluster.awaitMove("ledger", node.name());
    assertFalse(node.isActive("ledger"));
  }

  @Test
  void anAdministratorMovesIt(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    cluster.awaitActive("ledger");
    cluster.admin().move("ledger", "node2").sticky().applyAndWait(Duration.ofMinutes(1));
    assertEquals("node2", cluster.awaitActive("ledger"));
  }
}
