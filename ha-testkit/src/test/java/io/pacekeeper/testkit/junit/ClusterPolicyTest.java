package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Cloned groups, properties in code, a minimum of members and multiple-active, on running nodes.
 */
@HaCluster(nodes = 3)
class ClusterPolicyTest {
  private static final Duration REST = Duration.ofSeconds(30);

  private final List<String> calls = new CopyOnWriteArrayList<>();

  private final class Recorder implements ResourceAgent {
    private String name = "";

    @Override
    public void start(Activation activation) {
      name = activation.resource() + activation.instance();
      calls.add("start " + name);
    }

    @Override
    public void stop() {
      calls.add("stop " + name);
    }

    @Override
    public void promote(Activation activation) {
      calls.add("promote " + name);
    }

    @Override
    public void demote() {
      calls.add("demote " + name);
    }
  }

  private Resource.Builder service(String id) {
    return Resource.of(id, Recorder::new);
  }

  @Test
  void aPromotableGroupIsPromotedInOrderAndDemotedInReverse(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("log").group("db", 0).promotable(clone -> {}).build())
            .resource(service("index").group("db", 1).promotable(clone -> {}).build()));
    cluster.advance(REST);
    calls.clear();
    cluster.node("node1").leave();
    cluster.advance(REST);
    assertThat(calls)
        .containsExactly(
            "demote index0",
            "demote log0",
            "stop index0",
            "stop log0",
            "promote log0",
            "promote index0");
    assertThat(cluster.node("node2").role("index")).isEqualTo(cluster.node("node2").role("log"));
    cluster.assertAtMostOneActive();
  }

  @Test
  void anInstanceOfAUniqueGroupFailsOverAsAWhole(TestCluster cluster) {
    Consumer<ClonePolicy.Builder> shards = clone -> clone.globallyUnique(true).max(3).nodeMax(2);
    cluster.start(node ->
        node.resource(service("log").group("db", 0).cloned(shards).build())
            .resource(service("index").group("db", 1).cloned(shards).build()));
    cluster.advance(REST);
    calls.clear();
    cluster.crash("node2");
    cluster.advance(REST);
    assertThat(calls).containsExactly("start log1", "start index1");
  }

  @Test
  void aGroupOfWhichOnlySomeMembersArePromotableHoldsNothingElseUp(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("log").group("db", 0).promotable(clone -> {}).build())
            .resource(service("index").group("db", 1).build())
            .resource(service("mail").build()));
    cluster.advance(REST);
    assertThat(calls).containsExactly("start mail0");
    assertThat(warnings(cluster)).contains("only some members of group db are promotable");
  }

  @Test
  void nothingStartsBelowTheMinimumOfMembersButWhatRunsGoesOn(TestCluster cluster) {
    cluster.start(node ->
        node.clusterProperty("min-members", "3")
            .resource(service("mail").prefers("node1", 9).build())
            .resource(service("log").prefers("node3", 9).build()));
    cluster.advance(REST);
    calls.clear();
    cluster.crash("node3");
    cluster.advance(REST);
    assertThat(calls).isEmpty();
    assertThat(warnings(cluster)).contains("min-members is 3, and 2 nodes are online");
    cluster.restart("node3");
    cluster.advance(REST);
    assertThat(calls).containsExactly("start log0");
  }

  @Test
  void aUtilizationThatDoesNotCountIsNamedInTheLog(TestCluster cluster) {
    cluster.start(node ->
        node.listener(event -> calls.add(event.describe()))
            .resource(service("mail").utilization("memory", 1).build()));
    cluster.advance(REST);
    assertThat(calls)
        .filteredOn(line ->
            line.contains(
                "the utilization of mail has no effect: set the cluster property placement-strategy"))
        .hasSize(1);
  }

  private static String warnings(TestCluster cluster) {
    return String.join("\n", cluster.node("node1").status().warnings());
  }
}
