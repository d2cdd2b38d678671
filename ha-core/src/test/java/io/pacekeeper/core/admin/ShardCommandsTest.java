package io.pacekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.OlderClusters;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.scheduler.Rebalancing;
import io.pacekeeper.core.status.ClusterView;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How commands on one shard are stored. */
class ShardCommandsTest {
  @Test
  void nothingIsStoredThatOlderNodesCouldNotRead() {
    ResourceDefinition tenant =
        Resource.whileOpen("tenant", shard -> () -> {}).shards(4).build().definition();
    var shop = new ConfigDocument.Application(1, ImmutableSortedMap.of("tenant", tenant));
    ConfigDocument config =
        ConfigDocument.EMPTY
            .withApplications(ImmutableSortedMap.of("shop", shop))
            .withFeatureSet(OlderClusters.SHARDS - 1);
    ClusterView view =
        ClusterView.of(List.of(), Instant.EPOCH)
            .with(DocumentKey.node("node1"), NodeDocument.EMPTY)
            .with(DocumentKey.CONFIG, config);
    Requester alice = new Requester("alice", "test", null, "1", ZoneOffset.UTC, null);

    for (Verb verb :
        List.of(
            new MoveResource("tenant:1", "node1", true, null),
            new RestartResource("tenant:1"),
            Rebalance.making(
                List.of(
                    new Rebalancing.Move(
                        "tenant:1", "node2", "node1", "", List.of(), List.of()))))) {
      assertThatThrownBy(() -> verb.plan(view, alice)).hasMessageContaining("this needs 10");
    }
  }

  @Test
  void theMoveOfAShardDoesNotReplaceThatOfAResourceWithASimilarName() {
    assertThat(Moves.moveId("tenant:1")).isNotEqualTo(Moves.moveId("tenant.1"));
  }
}
