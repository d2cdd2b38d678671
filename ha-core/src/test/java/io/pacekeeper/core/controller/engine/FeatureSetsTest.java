package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes of different feature sets never work together. */
class FeatureSetsTest {
  private static final LeaseOptions LEASE = LeaseOptions.ofLength(Duration.ofSeconds(8));
  private static final JoinOptions FIRST = new JoinOptions(false, 11);
  private static final JoinOptions SECOND = JoinOptions.DEFAULTS;

  private final TinyCluster cluster = new TinyCluster();
  private final ResourceDefinition a = ResourceDefinition.ofDefaults("a");

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private Node join(String name, JoinOptions knows) {
    Node node = cluster.add(name, LEASE, knows, a);
    node.connect();
    pass(1500);
    return node;
  }

  private int worksAt() {
    return cluster.read(DocumentKey.CONFIG, ConfigDocument.class).featureSet();
  }

  private static List<String> told(Node node) {
    return node.events.stream().map(ClusterEvent::describe).toList();
  }

  @Test
  void aNodeLeavesAndWaitsIfAnOldOneHasCreatedTheCluster() {
    Node young = join("n1", SECOND);
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    young.paused = true;
    cluster.write(DocumentKey.CONFIG, config.withFeatureSet(10));
    join("n2", new JoinOptions(false, 10));

    young.paused = false;
    pass(20_000);

    assertThat(worksAt()).isEqualTo(10);
    assertThat(cluster.home("a").name).isEqualTo("n2");
    assertThat(told(young)).anyMatch(line -> line.contains("stop the old nodes first"));
  }

  @Test
  void itIsNeverLowered() {
    join("n1", SECOND);
    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
    join("n2", FIRST);
    pass(5000);
    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
  }

  @Test
  void aNodeThatIsTooOldIsToldWhichVersionItNeeds() {
    join("n1", SECOND);
    Node old = join("n2", FIRST);
    assertThat(told(old))
        .contains(
            "n2 cannot join: its version of Pacekeeper (test) is too old: it knows feature sets up"
                + " to 11, and the cluster works at 12: run a newer version, such as test,"
                + " which n1 runs");
    assertThat(cluster.store).doesNotContainKey(DocumentKey.lease("n2"));
    assertThat(cluster.read(DocumentKey.host("n2"), HostDocument.class).waitsFor())
        .isEqualTo("is too old for the cluster, which works at feature set 12");
  }

  @Test
  void aNodeThatJoinedJustBeforeItWasRaisedLeavesAgain() {
    join("n1", FIRST);
    Node old = join("n2", FIRST);
    cluster.write(
        DocumentKey.CONFIG,
        cluster.read(DocumentKey.CONFIG, ConfigDocument.class).withFeatureSet(FeatureSet.NEWEST));
    pass(3000);
    assertThat(cluster.lease("n2").state()).isEqualTo(State.RELEASED);
    assertThat(told(old))
        .contains("n2 left: it is too old for the cluster, which works at feature set 12");
  }
}
