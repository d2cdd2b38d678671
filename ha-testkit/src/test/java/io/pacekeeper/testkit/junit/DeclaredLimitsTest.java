package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that cannot start whole does not start at all, and costs the others nothing. */
@HaCluster(nodes = 2)
class DeclaredLimitsTest {
  private static final Duration A_WHILE = Duration.ofSeconds(5);

  private final List<String> started = new CopyOnWriteArrayList<>();

  @Test
  @Tag("slow")
  void aNodeDoesNotJoinWithMoreShardsThanCanHaveCheckpoints(TestCluster cluster) {
    Resource tenant = service("tenant").shards(10_000).checkpoints().build();

    assertThatThrownBy(() -> cluster.start(node -> node.resource(tenant)))
        .hasMessageContaining(
            "tenant has 10000 instances with checkpoints, and the limit of a cluster is 5000");
    assertThat(started).isEmpty();
  }

  @Test
  void theFirstNodeRunsWhatFits(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("audit").shards(4_999).checkpoints().build())
            .resource(service("tenant").shards(2).checkpoints().build()));
    cluster.advance(A_WHILE);

    assertThat(started).containsExactly("tenant", "tenant");
    ClusterStatus status = cluster.node("node1").status();
    assertThat(status.health()).isEqualTo(Health.DEGRADED);
    assertThat(status.toText())
        .contains("audit needs checkpoints for 4999 more instances", "room for 4998");
  }

  @Test
  void anAdditionIsRefusedWithWhatNeedsItUntilItIsRemoved(TestCluster cluster) {
    cluster.start(node -> node.resource(service("tenant").shards(2).build()));
    cluster.advance(A_WHILE);
    HaNode node = cluster.node("node1");

    node.add(service("audit").shards(9_999).build());
    node.add(service("report").after("audit").build());
    node.add(service("mail").build());
    cluster.advance(A_WHILE);
    assertThat(started).containsExactly("tenant", "tenant", "mail");
    assertThat(node.status().toText())
        .contains("refuses this declaration of audit, report", "10000 leaves room for 9998");
    assertThatThrownBy(() -> node.explain("report"))
        .hasMessageContaining("report is refused, because audit needs 9999");

    node.remove("report");
    node.remove("audit");
    cluster.advance(A_WHILE);
    assertThat(node.status().health()).isEqualTo(Health.HEALTHY);
  }

  @Test
  void eachRefusalHasItsOwnReason(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("tenant").shards(2).checkpoints().build())
            .resource(service("audit").shards(9_999).build())
            .resource(service("index").shards(4_999).checkpoints().build()));
    cluster.advance(A_WHILE);

    assertThat(cluster.node("node1").status().toText())
        .contains(
            "of audit, because audit needs 9999 more",
            "of index, because index needs checkpoints for 4999");
  }

  @Test
  void shardsGoOnWithTheirNumberIfTheNextOneDoesNotFit(TestCluster cluster) {
    cluster.start(node -> node.resource(service("tenant").shards(2).checkpoints().build()));
    cluster.advance(A_WHILE);

    cluster.rollOut(node ->
        node.application("default", 2)
            .resource(service("tenant").shards(6_000, 2).checkpoints().build()));
    cluster.advance(A_WHILE);

    ClusterStatus status = cluster.node("node1").status();
    assertThat(status.instances()).extracting(one -> one.active()).containsExactly(2);
    assertThat(status.toText()).contains("tenant needs checkpoints for 5998 more instances");
  }

  @Test
  void aNodeWithARefusedAdditionJoinsAgainAfterAnOutage(TestCluster cluster) {
    cluster.start(node -> node.resource(service("web").build()));
    cluster.node("node1").add(service("tenant").shards(6_000).checkpoints().build());

    cluster.cutOff("node1");
    cluster.advance(Duration.ofMinutes(1));
    cluster.reconnect("node1");
    cluster.advance(A_WHILE);
    cluster.node("node2").close();

    assertThat(cluster.awaitActive("web")).isEqualTo("node1");
    assertThat(started).containsOnly("web");
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          started.add(id);
          return () -> {};
        });
  }
}
