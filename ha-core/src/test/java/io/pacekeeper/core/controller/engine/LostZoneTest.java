package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nine nodes with a lease of 8 s lose several at once, and no session ends. */
@Tag("slow")
class LostZoneTest {
  private static final ResourceDefinition[] SERVICES =
      IntStream.range(0, 9)
          .mapToObj(i -> ResourceDefinition.ofDefaults("s" + i))
          .toArray(ResourceDefinition[]::new);

  private final TinyCluster cluster = new TinyCluster();

  @BeforeEach
  void eachNodeRenewsAtAnotherMoment() {
    for (int i = 1; i <= 9; i++) {
      cluster.join("n" + i, SERVICES);
      pass(100);
    }
    pass(5_000);
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private List<String> readersOfEverything() {
    return cluster.nodes.values().stream()
        .filter(node -> !node.dead && node.interest.everything())
        .map(node -> node.name)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n7 n8 n9", "n1 n2 n3", "n1 n2 n3 n5 n9", "n1 n2 n3 n4 n5 n6"})
  void everythingRunsAgainWithinTheLeaseWhicheverNodesAreLost(String zone) {
    List<String> lost = List.of(zone.split(" ", -1));
    lost.stream().map(cluster::node).forEach(Node::kill);

    pass(8_800 + 1_000 + 100L * lost.size());

    assertThat(lost).allMatch(node -> cluster.lease(node).state().isOver());
    assertThat(cluster.activeTimes()).hasSize(SERVICES.length);
  }

  @Test
  void aLeaseThatNobodyHasWatchedIsNotRevokedEarly() {
    Stream.of("n1", "n2", "n3").map(cluster::node).forEach(Node::kill);
    pass(3_000);
    int version = cluster.store.get(DocumentKey.lease("n9")).version();
    while (cluster.store.get(DocumentKey.lease("n9")).version() == version) {
      pass(50);
    }
    cluster.node("n9").kill();

    pass(8_750);
    assertThat(cluster.term().node()).isNotEqualTo("n1");
    assertThat(cluster.lease("n9").state().isOver()).as("revoked early").isFalse();

    pass(1_100);
    assertThat(cluster.lease("n9").state().isOver()).isTrue();
  }

  @Test
  void noFurtherNodeReadsEverythingWhileACandidateLives() {
    cluster.node("n1").kill();

    for (int step = 0; step < 240; step++) {
      pass(50);
      assertThat(readersOfEverything()).isSubsetOf("n2", "n3", "n4");
    }

    assertThat(cluster.term().node()).isEqualTo("n2");
  }

  @Test
  void anOutageOfTheStoreCostsNoLease() {
    cluster.nodes.values().forEach(Node::disconnect);
    pass(30_000);

    cluster.node("n9").connect();
    pass(5_000);

    assertThat(readersOfEverything()).doesNotContain("n9");
    assertThat(cluster.nodes.keySet()).noneMatch(node -> cluster.lease(node).state().isOver());
  }

  @Test
  void anOutageThatOnlyALongerLeaseRidesOutCostsNoLease() {
    Node patient = cluster.add("patient", LeaseOptions.ofLength(Duration.ofSeconds(20)), SERVICES);
    patient.connect();
    pass(10_100);
    cluster.nodes.values().forEach(Node::disconnect);
    pass(13_000);

    patient.connect();
    pass(5_000);

    assertThat(readersOfEverything()).doesNotContain("patient");
    assertThat(cluster.nodes.keySet()).noneMatch(node -> cluster.lease(node).state().isOver());
  }

  /** The store may have been set up anew, and numbers its transactions from the start. */
  @Test
  void renewalsOfAFormerSessionDateNoLease() {
    Stream.of("n1", "n2", "n3", "n9").map(cluster::node).forEach(Node::kill);
    pass(3_000);
    for (int i = 4; i <= 8; i++) {
      cluster.node("n" + i).beginSession();
    }

    pass(8_500);
    assertThat(cluster.lease("n9").state().isOver()).as("revoked early").isFalse();
    pass(3_000);
    assertThat(cluster.lease("n9").state().isOver()).isTrue();
  }
}
