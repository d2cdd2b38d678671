package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.lab.processes.EvidenceCluster.Shape;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real JVMs of earlier releases are upgraded one by one. The application changes, too: its second
 * release monitors all services less often.
 */
@Tag("thorough")
@Isolated
class RollingUpgradeTest {
  private static final String RELEASED_COMMIT = "12b1cc4";
  private static final int RELEASED_FEATURE_SET = 7;
  private static final String BEFORE_PEERS = "e3706f9";
  private static final String LATEST_COMMIT = "8228cdbd";
  private static final String TODAY = System.getProperty("java.class.path");

  private static final Duration OFTEN = Duration.ofMillis(500);
  private static final Duration RARELY = Duration.ofSeconds(5);
  private static final Shape SHAPE =
      new Shape(3, Duration.ofSeconds(20), Duration.ofSeconds(10), OFTEN, Companion.PREFERRED);

  /** Nothing moves unless its node ends. */
  private static final String FIRST = "--shards 6 --stickiness 1000";

  private static final String SECOND = FIRST + " --monitor " + RARELY.toSeconds() + "s";

  /** From the new feature set on, a node that has left is forgotten after 30 s. */
  private static final Duration LONGER_THAN_A_NODE_IS_EXPECTED_BACK = Duration.ofSeconds(40);

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  private final Set<String> living = new TreeSet<>();
  private final List<String> services =
      new ArrayList<>(
          List.of(
              "r0", "r1", "r2", "shard:0", "shard:1", "shard:2", "shard:3", "shard:4", "shard:5"));
  private String released;
  private EvidenceCluster cluster;
  private ZooKeeperClusterClient client;

  @Test
  void servicesAndTokensAreKeptAndNewRulesWaitForTheFeatureSet() throws Exception {
    System.out.println("the logs are in " + folder);
    released = ReleasedLibrary.classPath(RELEASED_COMMIT);
    try (EvidenceCluster started = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      cluster = started;
      for (String node : List.of("node1", "node2", "node3", "old-guest")) {
        join(node, released, FIRST);
      }
      try (ZooKeeperClusterClient connected = cluster.client()) {
        client = connected;
        leave("old-guest");
        upgradeAllButTheLastNode();
        assertThatTheOldRulesHold(LONGER_THAN_A_NODE_IS_EXPECTED_BACK);
        String wentBack = goBackToAnOldDc();
        assertThatTheOldRulesHold(RARELY);
        restart(wentBack, TODAY);
        assertThat(featureSet()).isEqualTo(RELEASED_FEATURE_SET);
        restart("node3", TODAY);
        awaitTheNewRules();
        failOverAndRefuseTheOldVersion();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BEFORE_PEERS, LATEST_COMMIT})
  void aLaterReleaseKeepsItsServicesAndTokensAndItsDcStartsANewService(String commit)
      throws Exception {
    System.out.println("the logs are in " + folder);
    released = ReleasedLibrary.classPath(commit);
    try (EvidenceCluster started = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      cluster = started;
      for (String node : List.of("node1", "node2", "node3")) {
        join(node, released, FIRST);
      }
      try (ZooKeeperClusterClient connected = cluster.client()) {
        client = connected;
        String dc = cluster.dc();
        String first = dc.equals("node1") ? "node2" : "node1";
        leave(first);
        services.add("r3");
        join(first, TODAY, SECOND + " --resources 4");
        assertThat(cluster.dc()).isEqualTo(dc);
        patiently().untilAsserted(() -> assertThat(monitorIntervals()).anyMatch(this::isOften));

        // The old DC goes next, so that a new one has an old node in its cluster.
        List<String> others = new ArrayList<>(living);
        others.removeAll(List.of(first, dc));
        for (String node : List.of(dc, others.get(0))) {
          leave(node);
          join(node, TODAY, SECOND + " --resources 4");
        }
        awaitTheNewRules();
        kill(active().get(0).node());
      }
    }
  }

  @Test
  void nodesWithAPeerPortListNoWitnessesUntilTheReleaseBeforePeersHasLeft() throws Exception {
    released = ReleasedLibrary.classPath(BEFORE_PEERS);
    try (EvidenceCluster started = EvidenceCluster.withoutNodes(folder, SHAPE)) {
      cluster = started;
      // A limit within max-lease and a DC with a peer port, so that only the feature set is in the
      // way.
      String peers = FIRST + " --outage-limit 20s ";
      join("node1", released, FIRST);
      join("node2", TODAY, peers + PeerPorts.option());
      join("node3", TODAY, peers + PeerPorts.option());
      join("old-guest", released, FIRST);
      leave("node1");
      assertThat(cluster.dc()).isIn("node2", "node3");
      try (ZooKeeperClusterClient connected = cluster.client()) {
        EvidenceCluster.pass(SHAPE.lease());
        assertThat(living)
            .allSatisfy(node -> assertThat(PeerPorts.witnesses(connected, node)).isEmpty());
      }

      leave("old-guest");
      join("old-guest", TODAY, peers + PeerPorts.option());
      PeerPorts.awaitWitnesses(cluster, living);
      kill(active().get(0).node());
    }
  }

  /** In the end all nodes declare the same, and the DC is of this version. */
  private void upgradeAllButTheLastNode() throws Exception {
    restart("node1", TODAY);
    restart("node2", TODAY);
    join("new-guest", TODAY, SECOND);
    leave("new-guest");

    // Meanwhile another old node holds the feature set down.
    join("stand-in", released, SECOND);
    restart("node3", released);
    leave("stand-in");
    patiently().untilAsserted(() -> assertThat(cluster.dc()).isIn("node1", "node2"));
  }

  /** Downgrades a node and returns it. Then the new DC crashes, and an old one takes over. */
  private String goBackToAnOldDc() throws Exception {
    String dc = cluster.dc();
    String other = dc.equals("node1") ? "node2" : "node1";
    restart(other, released);
    kill(dc);
    join(dc, TODAY, SECOND);
    assertThat(cluster.dc()).isNotEqualTo(dc);
    return other;
  }

  private void assertThatTheOldRulesHold(Duration time) throws IOException {
    List<Activation> before = active();
    EvidenceCluster.pass(time);

    assertThat(featureSet()).isEqualTo(RELEASED_FEATURE_SET);
    assertThat(nodes()).containsAll(living).contains("old-guest", "new-guest", "stand-in");
    patiently().untilAsserted(() -> assertThat(monitorIntervals()).allMatch(this::isOften));
    assertThat(active()).isEqualTo(before);
  }

  private void awaitTheNewRules() throws IOException {
    List<Activation> before = active();

    patiently().untilAsserted(() -> assertThat(featureSet()).isEqualTo(FeatureSet.NEWEST));
    patiently().untilAsserted(() -> assertThat(nodes()).as(this::status).hasSameElementsAs(living));
    patiently().untilAsserted(() -> assertThat(monitorIntervals()).noneMatch(this::isOften));
    patiently()
        .untilAsserted(() -> assertThat(client.status().problems()).as(this::status).isEmpty());
    assertThat(active()).isEqualTo(before);
  }

  private void failOverAndRefuseTheOldVersion() throws Exception {
    String busy = active().get(0).node();
    kill(busy);
    List<Activation> before = active();

    assertThatThrownBy(() -> cluster.joinOn(released, busy, SECOND.split(" ")))
        .hasMessageContaining("feature set");
    join(busy, TODAY, SECOND);
    assertThat(active()).isEqualTo(before);
  }

  private void restart(String node, String classPath) throws Exception {
    leave(node);
    join(node, classPath, SECOND);
  }

  private void join(String node, String classPath, String release) throws Exception {
    living.add(node);
    change(node, () -> cluster.joinOn(classPath, node, release.split(" ")));
  }

  private void leave(String node) throws Exception {
    living.remove(node);
    change(node, () -> cluster.leave(node, Duration.ofMinutes(1)));
  }

  private void kill(String node) throws Exception {
    living.remove(node);
    change(node, () -> cluster.kill(node));
  }

  private interface Change {
    void make() throws Exception;
  }

  /** Changes one node. All services run afterwards, and those of other nodes were not touched. */
  private void change(String node, Change change) throws Exception {
    List<Activation> elsewhere = active().stream().filter(one -> !one.node().equals(node)).toList();
    change.make();
    patiently()
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(
            () -> {
              List<Activation> active = active();
              assertThat(active).extracting(Activation::resource).hasSameElementsAs(services);
              assertThat(active).extracting(Activation::node).isSubsetOf(living);
            });
    assertThat(active()).as("after the change of %s", node).containsAll(elsewhere);
  }

  /** Returns what is active. Fails if anything ever ran twice, or a token did not grow. */
  private List<Activation> active() throws IOException {
    EvidenceCheck check = cluster.check();
    assertThat(check.violations()).isEmpty();
    return check.activations().stream().filter(one -> !one.hasEnded()).toList();
  }

  /** Returns the time between the last two monitors of each active service. */
  private List<Duration> monitorIntervals() throws IOException {
    List<EvidenceLine> evidence = cluster.evidence();
    return active().stream().map(one -> monitorInterval(one, evidence)).toList();
  }

  private static Duration monitorInterval(Activation of, List<EvidenceLine> evidence) {
    List<Long> times =
        evidence.stream()
            .filter(line -> line.event() == Event.MONITOR && line.token() == of.token())
            .filter(line -> line.resource().equals(of.resource()))
            .map(EvidenceLine::nanos)
            .toList();
    assertThat(times).as("the monitors of %s", of).hasSizeGreaterThan(1);
    return Duration.ofNanos(times.get(times.size() - 1) - times.get(times.size() - 2));
  }

  private boolean isOften(Duration interval) {
    return interval.compareTo(RARELY) < 0;
  }

  private int featureSet() {
    return client.view().document(DocumentKey.CONFIG, ConfigDocument.class).featureSet();
  }

  private List<String> nodes() {
    return client.status().nodes().stream().map(NodeStatus::name).toList();
  }

  private String status() {
    return client.status().toText();
  }
}
