package consumer;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import org.junit.jupiter.api.Test;

/** An application needs nothing but the test kit for its tests. */
@HaCluster(nodes = 3)
class FailoverTest {
  @Test
  void inMemory(TestCluster cluster) {
    letTheActiveNodeCrash(cluster);
  }

  @HaCluster(store = HaCluster.Store.ZOOKEEPER)
  @Test
  void onZooKeeper(TestCluster cluster) {
    letTheActiveNodeCrash(cluster);
  }

  private static void letTheActiveNodeCrash(TestCluster cluster) {
    cluster.start(
        node -> node.resource(Resource.whileOpen("ledger", activation -> () -> {}).build()));
    String first = cluster.awaitActive("ledger");
    cluster.crash(first);
    assertNotEquals(first, cluster.awaitMove("ledger", first));
    cluster.assertAtMostOneActive();
  }
}
