package io.pacekeeper.examples.tutorial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

@HaCluster(nodes = 3)
class ShopTest {
  @Test
  void theInvoicesFollowTheLedgerAfterACrash(TestCluster cluster) {
    cluster.start(builder -> Shop.addServices(builder, "test"));
    String first = cluster.awaitActive("invoices");

    cluster.crash(first);

    String second = cluster.awaitMove("invoices", first);
    assertEquals(second, cluster.awaitActive("ledger"));
    assertEquals(List.of(), cluster.node(second).status().failures());
    cluster.assertAtMostOneActive();
  }
}
