package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.runtime.NodeBuilder;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Neither half a rollout nor the loss of the new release keeps {@code api} down. */
@HaCluster(nodes = 3)
@Tag("slow")
class WholeReleasesTest {
  private static Resource.Builder idle(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  enum Change {
    MEMBER_REPLACED((node, release) ->
        node.resource(idle(release == 1 ? "pool" : "pool2").group("g", 1).build())
            .resource(idle("api").group("g", 2).build())),
    MEMBER_ADDED(WholeReleasesTest::addMember),
    MEMBER_ADDED_WITH_A_VERSION(
        (node, release) -> addMember(node.application("shop", release), release)),
    PROPERTY_ADDED((node, release) -> {
      if (release == 1) {
        node.resource(idle("api").build());
      } else {
        node.clusterProperty("symmetric-cluster", "false")
            .resource(idle("api").prefersWhere("defined #uname", 1).build());
      }
    }),
    LOCATION_ADDED_WITH_A_VERSION((node, release) -> {
      node.application("shop", release);
      if (release == 1) {
        node.resource(idle("api").build());
      } else {
        node.attribute("zone", "west")
            .resource(idle("api").prefersWhere("zone ne west", -Score.INFINITY).build());
      }
    }),
    APPLICATION_NAMED((node, release) -> {
      if (release == 1) {
        node.resource(idle("api").build());
      } else {
        node.application("billing", 2)
            .resource(idle("pool").build())
            .resource(idle("api").after("pool").build());
      }
    });

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    final ObjIntConsumer<NodeBuilder<?>> application;

    Change(ObjIntConsumer<NodeBuilder<?>> application) {
      this.application = application;
    }
  }

  private static void addMember(NodeBuilder<?> node, int release) {
    node.resource(idle("store").group("g", 10).build())
        .resource(idle("api").group("g", 20).build());
    if (release == 2) {
      node.resource(idle("cache").group("g", 5).build());
    }
  }

  @ParameterizedTest
  @EnumSource
  void itRunsAfterEachStepOfARolloutAndOfItsRollback(Change change, TestCluster cluster) {
    Rollouts rollouts = new Rollouts(cluster, change.application);

    for (int release : new int[] {2, 1}) {
      for (String node : new String[] {"node3", "node2", "node1"}) {
        rollouts.roll(release, node);
        assertThat(cluster.activeOn("api")).as("%s has release %s", node, release).hasSize(1);
      }
      ClusterStatus status = cluster.node("node1").status();
      assertThat(status.warnings()).isEmpty();
      assertThat(status.problems()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void itRunsAgainAfterTheOnlyNewNodeIsLost(Change change, TestCluster cluster) {
    Rollouts rollouts = new Rollouts(cluster, change.application);
    rollouts.roll(2, "node3");

    cluster.crash("node3");
    rollouts.pass(60);

    assertThat(cluster.activeOn("api")).hasSize(1);
    assertThat(cluster.node("node1").status().warnings())
        .anyMatch(warning -> warning.contains("pk cluster node delete node3"));
  }
}
