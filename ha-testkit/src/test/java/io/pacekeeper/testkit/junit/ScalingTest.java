package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shards of a numbered clone, while nodes are added and removed. */
@HaCluster(nodes = 3)
@Tag("slow")
class ScalingTest {
  private static final Duration A_WHILE = Duration.ofSeconds(30);

  @Test
  void everyShardRunsAfterOneTwoAndThreeNodes(TestCluster cluster) {
    cluster.start(node -> node.resource(shards()));
    cluster.crash("node2");
    cluster.crash("node3");
    cluster.advance(A_WHILE);
    cluster.restart("node2");
    cluster.advance(A_WHILE);
    cluster.restart("node3");
    cluster.advance(A_WHILE);

    Map<String, Integer> shares = new TreeMap<>();
    cluster
        .node("node1")
        .locateAll("tenants")
        .forEach(at -> shares.merge(at.node(), 1, Integer::sum));
    assertThat(shares.values()).containsExactlyInAnyOrderElementsOf(List.of(11, 11, 10));
  }

  private static Resource shards() {
    return Resource.whileOpen(
            "tenants",
            activation -> {
              activation.publish("address", "here");
              return () -> {};
            })
        .cloned(clone -> clone.max(32).nodeMax(32).globallyUnique(true))
        .stickiness(0)
        .build();
  }
}
