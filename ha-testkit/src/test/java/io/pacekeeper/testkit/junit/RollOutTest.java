package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@HaCluster(nodes = 2)
class RollOutTest {
  private static Consumer<NodeBuilder<?>> release(String... services) {
    return node -> {
      for (String id : services) {
        node.resource(Resource.of(id, Idle::new).build());
      }
    };
  }

  private static final class Idle implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void stop() {}
  }

  private static void assertRunsOnlyTheNewRelease(TestCluster cluster) {
    cluster.awaitActive("ledger");
    HaNode node = cluster.node(cluster.awaitActive("mail"));
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.activeOn("fax")).isEmpty();
    assertThat(node.status().problems()).isEmpty();
    assertThat(node.localStatus().members()).containsExactlyElementsOf(cluster.nodes());
    cluster.assertAtMostOneActive();
  }

  @ParameterizedTest
  @CsvSource({
    "false,well",
    "false,crashed",
    "false,cut off",
    "true,well",
    "true,crashed",
    "true,cut off"
  })
  void aReleaseReplacesTheFormer(boolean newNames, String first, TestCluster cluster) {
    cluster.start(release("ledger", "fax"));
    cluster.awaitActive("fax");
    if (first.equals("crashed")) {
      cluster.crash("node1");
    } else if (first.equals("cut off")) {
      cluster.cutOff("node1");
    }

    if (newNames) {
      cluster.rollOutWithNewNames(release("ledger", "mail"));
    } else {
      cluster.rollOut(release("ledger", "mail"));
    }

    assertThat(cluster.nodes())
        .isEqualTo(newNames ? List.of("node3", "node4") : List.of("node1", "node2"));
    assertRunsOnlyTheNewRelease(cluster);
  }

  @Test
  void eachNodeRestartsWithItsOwnRelease(TestCluster cluster) {
    cluster.start(release("ledger"));
    String added = cluster.addNode(release("ledger", "mail"));
    for (String node : cluster.nodes()) {
      cluster.crash(node);
      cluster.restart(node);
    }

    assertThat(cluster.awaitActive("mail")).isEqualTo(added).isEqualTo("node3");
    assertThat(cluster.node("node1").localStatus().resources()).containsOnlyKeys("ledger");
  }

  @Test
  void aClusterMustBeStartedFirst(TestCluster cluster) {
    assertThatThrownBy(() -> cluster.addNode(release())).hasMessageContaining("call start first");
    assertThatThrownBy(() -> cluster.rollOut(release())).hasMessageContaining("call start first");
  }
}
