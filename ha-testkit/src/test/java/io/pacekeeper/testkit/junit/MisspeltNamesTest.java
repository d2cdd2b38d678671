package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.NodeBuilder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A name that matches nothing causes one warning, and leaves the health alone. */
class MisspeltNamesTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private Consumer<NodeBuilder<?>> with(Resource.Builder resource) {
    return node ->
        node.resource(resource.build())
            .listener(event -> {
              if (event instanceof ClusterEvent.Warned warned) {
                warnings.add(warned.warning());
              }
            });
  }

  private HaNode start(Resource.Builder ledger) {
    cluster.start(with(ledger));
    return cluster.node(cluster.awaitActive("ledger"));
  }

  @Test
  void aNodeThatHasNotComeForFiveMinutesIsWarnedOfOnce() {
    HaNode node = start(service("ledger").prefers("node1", 10).prefers("nod2", 100));

    cluster.advance(ofMinutes(4));
    assertThat(warnings).isEmpty();
    cluster.advance(ofMinutes(2));
    assertThat(warnings)
        .containsExactly(
            "a location of ledger names the node nod2, which the cluster does not have: correct the name, or start that node");

    node.add(service("mail").prefers("nod2", 100).build());
    cluster.advance(ofMinutes(11));
    assertThat(warnings).hasSize(1);
    assertThat(node.status().health().name()).isEqualTo("HEALTHY");
  }

  @Test
  void aNodeThatComesLaterAndLeavesAgainIsNoMistake() {
    Resource.Builder ledger = service("ledger").prefers("node2", 100);
    start(ledger);
    cluster.advance(ofMinutes(3));

    cluster.addNode(with(ledger));
    cluster.awaitMove("ledger", "node1");
    cluster.node("node2").close();
    cluster.advance(ofMinutes(11));

    assertThat(warnings).isEmpty();
  }

  @Test
  void manyMissingNodesShareAWarning() {
    Resource.Builder ledger = service("ledger");
    for (int i = 10; i < 22; i++) {
      ledger.avoids("spare" + i);
    }
    start(ledger);

    cluster.advance(ofMinutes(6));

    assertThat(warnings).singleElement().asString().contains("spare10", "and 7 more");
  }

  @Test
  void aQuestionForAnIdThatTheNodeNeverHadIsWarnedOfOnce() {
    HaNode node = start(service("ledger"));

    assertThat(node.isActive("legder")).isFalse();
    assertThat(node.role("legder")).isEmpty();
    cluster.advance(ofSeconds(1));

    assertThat(warnings)
        .containsExactly(
            "the application asks whether legder is active, but this node has never had such a resource: correct the id, or add the resource");
    assertThat(node.status().health().name()).isEqualTo("HEALTHY");
  }

  @Test
  void aGroupAnInstanceAndWhatWasRemovedAreKnownIds() {
    HaNode node = start(service("ledger"));
    node.add(service("mail").group("office", 1).build());
    node.add(service("tenants").shards(2).build());
    cluster.awaitActive("mail");
    assertThat(List.of("office", "tenants", "tenants:1")).allMatch(node::isActive);

    node.remove("mail");
    cluster.await(() -> !node.isActive("mail") && !node.isActive("office"));
    assertThat(cluster.activeOn("elsewhere")).isEmpty();
    cluster.advance(ofSeconds(1));

    assertThat(warnings).noneMatch(warning -> warning.contains("never had"));
  }

  @Test
  void aNodeWhoseResourcesComeAndGoStopsWarningAfterAHundredRemovals() {
    HaNode node = start(service("ledger"));
    for (int i = 0; i <= 100; i++) {
      node.add(service("task" + i).build());
      node.remove("task" + i);
    }

    assertThat(node.isActive("legder")).isFalse();
    cluster.advance(ofSeconds(1));

    assertThat(warnings).noneMatch(warning -> warning.contains("never had"));
  }

  @Test
  void idsFromOutsideCannotFillTheLog() {
    HaNode node = start(service("ledger"));

    for (int i = 0; i < 100; i++) {
      assertThat(node.isActive(i + "x".repeat(1000))).isFalse();
    }
    cluster.advance(ofSeconds(1));

    assertThat(warnings).hasSize(10).allMatch(warning -> warning.length() < 300);
  }
}
