package io.pacekeeper.examples.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.examples.Ledger;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** The page about monitoring shows how to count failovers. */
@HaCluster(nodes = 3)
class FailoverCountTest {
  private final LongAdder failovers = new LongAdder();

  private void count(HaNode node) {
    node.addListener(event -> {
      if (event instanceof ClusterEvent.ResourcesMoved moved
          && moved.cause() == MoveCause.NODE_LOST) {
        failovers.add(moved.resources().size());
      }
    });
  }

  @Test
  void aCrashIsCountedOnce(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    String first = cluster.awaitActive("ledger");
    for (int i = 1; i <= 3; i++) {
      count(cluster.node("node" + i));
    }
    cluster.advance(Duration.ofSeconds(1)); // the next DC has to know where the ledger was
    cluster.crash(first);
    cluster.awaitMove("ledger", first);
    cluster.await(() -> failovers.sum() > 0);
    assertEquals(1, failovers.sum());
  }
}
