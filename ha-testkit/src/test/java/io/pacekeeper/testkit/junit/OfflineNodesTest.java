package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.Diagnosis;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nobody knows the attributes of an offline node, so no rule on them is blamed for it. */
class OfflineNodesTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);

  /** Only node1 is in the east, and it is the only node that is left. */
  private Diagnosis loseTheWest(UnaryOperator<Resource.Builder> placed) {
    AtomicInteger count = new AtomicInteger();
    cluster.start(node ->
        node.attribute("zone", count.incrementAndGet() == 1 ? "east" : "west")
            .resource(placed.apply(Resource.whileOpen("ledger", any -> () -> {})).build()));
    cluster.awaitActive("ledger");
    cluster.crash("node2");
    cluster.crash("node3");
    cluster.advance(ofSeconds(90));
    return cluster.node("node1").status().diagnosis().orElseThrow();
  }

  @Test
  void lostNodesAreOnlyOfflineAndStartingThemComesFirst() {
    Diagnosis diagnosis = loseTheWest(one -> one.prefersWhere("zone ne west", -Score.INFINITY));

    assertThat(diagnosis.cause())
        .isEqualTo("ledger is not active; on node1: rule zone ne west; on node2, node3: offline");
    assertThat(diagnosis.remedy())
        .isEqualTo("One of: start node2; start node3; change the constraint 'rule zone ne west'");
    assertThat(cluster.node("node1").explain("ledger").nodes())
        .filteredOn(node -> node.toString().contains("zone ne west"))
        .hasSize(1);
  }

  @Test
  void aBanByNameStillCountsForAnOfflineNode() {
    Diagnosis diagnosis = loseTheWest(one -> one.avoids("node1").avoids("node2"));

    assertThat(diagnosis.cause()).contains("on node2: offline; location node2");
    assertThat(diagnosis.remedy()).startsWith("One of: start node3; ");
  }

  @Test
  void aRuleOnTheNameStillCountsForAnOfflineNode() {
    Diagnosis diagnosis = loseTheWest(one -> one.prefersWhere("#uname ne node3", -Score.INFINITY));

    assertThat(diagnosis.cause()).contains("on node2: offline; rule #uname ne node3");
    assertThat(diagnosis.remedy()).startsWith("One of: start node3; ");
  }
}
