package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.nio.channels.Selector;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test kit does on ZooKeeper what it does in memory. */
@HaCluster(nodes = 3, store = HaCluster.Store.ZOOKEEPER)
class ZooKeeperTestClusterTest {
  private static void start(TestCluster cluster, Duration lease) {
    cluster.start(node ->
        node.lease(lease)
            .resource(
                Resource.whileOpen("ledger", activation -> Selector.open(), Selector::isOpen)
                    .monitor(Duration.ofMillis(500), Duration.ofSeconds(5))
                    .build()));
  }

  @Test
  void anotherNodeTakesOverFromOneThatWasKilled(TestCluster cluster) {
    start(cluster, Duration.ofSeconds(3));
    String first = cluster.awaitActive("ledger");
    cluster.crash(first);
    String second = cluster.awaitMove("ledger", first);
    assertThat(cluster.node(second).status().toText()).contains("ledger");
    cluster.assertAtMostOneActive();
  }

  @Tag("thorough")
  @Test
  void otherFaultsAreAsInMemory(TestCluster cluster) {
    start(cluster, Duration.ofSeconds(10));
    String first = cluster.awaitActive("ledger");
    cluster.failMonitor("ledger");
    cluster.expire(first);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(cluster.awaitActive("ledger")).as(cluster.toString()).isEqualTo(first);

    cluster.cutOff(first);
    String second = cluster.awaitMove("ledger", first);
    cluster.reconnect(first);

    cluster.pause(second);
    cluster.awaitMove("ledger", second);
    cluster.restart(second);
    cluster.assertAtMostOneActive();
  }
}
