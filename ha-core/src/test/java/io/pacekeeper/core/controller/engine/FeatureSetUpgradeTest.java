package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * How versions that know different things work together, and a cluster is upgraded node by node.
 */
class FeatureSetUpgradeTest {
  private static final LeaseOptions LEASE = LeaseOptions.ofLength(Duration.ofSeconds(8));
  private static final JoinOptions FIRST = new JoinOptions(false, FeatureSet.PREVIOUS, true);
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

  private void upgrade(String name) {
    leave(name);
    join(name, SECOND);
  }

  private void leave(String name) {
    cluster.node(name).tell(new Input.LeaveRequested("it is upgraded"));
    pass(2000);
    cluster.node(name).expireSession();
    cluster.nodes.remove(name);
  }

  /** Has the job on a node store a run that asks for a grace, and returns what it has got. */
  private @Nullable Grace graceOfARunOn(Node node) {
    DocumentKey key = DocumentKey.checkpoints("a");
    long token = cluster.read(key, CheckpointsDocument.class).token();
    node.tell(
        new Input.Save(
            1, "a", token, Map.of("job.result", "RUNNING"), List.of(), Duration.ofMinutes(10)));
    pass(500);
    assertThat(cluster.read(key, CheckpointsDocument.class).values()).containsKey("job.result");
    return cluster.read(key, CheckpointsDocument.class).grace();
  }

  @Test
  void aRunHasNoGraceWhileANodeWouldNotWaitForIt() {
    join("n1", FIRST);
    Node young = join("n2", SECOND);
    young.tell(new Input.CheckpointsWanted("a"));
    join("n3", FIRST);
    cluster.node("n3").tell(new Input.EligibilityChanged("it only holds the feature set"));
    upgrade("n1");
    assertThat(graceOfARunOn(young)).isNull();

    upgrade("n3");

    assertThat(graceOfARunOn(young)).isNotNull();
  }

  @Test
  void aClusterIsUpgradedNodeByNodeAndWorksAtTheNewerOneWhenTheLastNodeIs() {
    join("n1", FIRST);
    join("n2", FIRST);
    assertThat(worksAt()).isEqualTo(FeatureSet.PREVIOUS);
    upgrade("n1");
    assertThat(worksAt()).isEqualTo(FeatureSet.PREVIOUS);
    upgrade("n2");
    pass(2000);
    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    assertThat(config.changes())
        .filteredOn(note -> "the DC".equals(note.via()))
        .extracting(note -> note.what())
        .containsExactly("the cluster works at feature set 12, which every member knows");
    assertThat(cluster.home("a")).isNotNull();
  }

  @Test
  void aLongStopCountsAsAJobUntilTheLastNodeIsUpgradedAndNoReleasesDiffer() {
    ResourceDefinition job = Deployments.service("job", Resource.Builder::job);
    ResourceDefinition slow = Deployments.service("slow", Resource.Builder::longStop);
    ResourceDefinition slowOfOldNodes = Deployments.service("slow", Resource.Builder::job);
    cluster.add("n1", LEASE, FIRST, job, slowOfOldNodes).connect();
    pass(3000);
    ConfigDocument before = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);

    List<Node> upgraded =
        List.of(
            cluster.add("n2", LEASE, SECOND, job, slow),
            cluster.add("n3", LEASE, SECOND, job, slow));
    upgraded.forEach(Node::connect);
    pass(5000);
    assertThat(cluster.read(DocumentKey.CONFIG, ConfigDocument.class)).isEqualTo(before);

    leave("n1");
    pass(1000);
    var tokens = upgraded.stream().map(node -> Map.copyOf(node.active)).toList();
    pass(60_000);

    ConfigDocument after = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    assertThat(after.applications().get("shop").resources().values()).containsExactly(job, slow);
    assertThat(after.changes()).hasSize(before.changes().size() + 2);
    assertThat(cluster.activeTimes()).containsOnlyKeys("job", "slow");
    assertThat(upgraded.stream().map(node -> node.active).toList()).isEqualTo(tokens);
    assertThat(upgraded)
        .allSatisfy(node -> assertThat(told(node)).noneMatch(line -> line.contains("differently")));
  }

  @Test
  void itIsNotRaisedWhileANodeIsUncleanOfWhichNobodyKnowsTheVersion() {
    join("n1", FIRST);
    join("n2", SECOND);
    Node third = join("n3", FIRST);
    cluster.node("n1").tell(new Input.LeaveRequested("test"));
    pass(2000);
    assertThat(cluster.term().node()).isEqualTo("n2");
    third.kill();
    third.expireSession();
    pass(5000);
    assertThat(cluster.lease("n3").state()).isEqualTo(State.HELD);
    assertThat(worksAt()).isEqualTo(FeatureSet.PREVIOUS);
    pass(5000);
    assertThat(cluster.lease("n3").state()).isEqualTo(State.REVOKED);

    pass(30_000);
    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
  }

  @Test
  void theLastOldNodeHasHalfAMinuteToRestart() {
    join("n1", FIRST);
    join("n2", SECOND);

    leave("n1");
    pass(25_000);
    join("n1", FIRST);
    pass(60_000);

    assertThat(cluster.lease("n1").state()).isEqualTo(State.HELD);
    assertThat(worksAt()).isEqualTo(FeatureSet.PREVIOUS);
  }

  @Test
  void anOldNodeThatStaysAwayIsNotWaitedForLongerWhileNewNodesComeAndGo() {
    join("n1", FIRST);
    join("n2", SECOND);

    leave("n1");
    for (int pod = 0; pod < 9; pod++) {
      join("pod" + pod, SECOND);
      leave("pod" + pod);
    }

    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
  }

  @Test
  void aNodeLeavesAndWaitsIfAnOldOneHasCreatedTheCluster() {
    Node young = join("n1", SECOND);
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    young.paused = true;
    cluster.write(DocumentKey.CONFIG, config.withFeatureSet(10));
    join("n2", new JoinOptions(false, 10, true));

    young.paused = false;
    pass(20_000);

    assertThat(worksAt()).isEqualTo(10);
    assertThat(cluster.home("a").name).isEqualTo("n2");
    assertThat(told(young)).anyMatch(line -> line.contains("upgrade through 0.5.0"));
  }

  @Test
  void anOldJvmThatIsOnlyDisabledHoldsItUp() {
    Node old = join("n1", FIRST);
    join("n2", SECOND);
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.write(
        DocumentKey.CONFIG,
        config.withParticipation(ImmutableSortedMap.of("n1", new Participation(false, null))));

    pass(60_000);
    assertThat(worksAt()).isEqualTo(FeatureSet.PREVIOUS);

    old.kill();
    old.expireSession();
    pass(31_000);
    assertThat(worksAt()).isEqualTo(FeatureSet.NEWEST);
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
