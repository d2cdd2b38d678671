package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in this JVM and a ZooKeeper server for the tests of {@code pk cluster}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClusterFixture {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The nodes of the present test, which are closed after it. */
  final List<HaNode> nodes = new ArrayList<>();

  private EmbeddedZooKeeper zooKeeper;
  private String chroot = "";
  private int tests;

  @BeforeAll
  void startZooKeeper(@TempDir Path folder) {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
  }

  @AfterAll
  void stopZooKeeper() {
    zooKeeper.close();
  }

  @BeforeEach
  void chooseChroot(TestInfo test) {
    chroot = "/" + test.getTestMethod().orElseThrow().getName() + ++tests;
  }

  @AfterEach
  void closeNodes() {
    nodes.forEach(HaNode::leave); // All at once.
    nodes.forEach(HaNode::close);
    nodes.clear();
  }

  /** Sets up a cluster with these nodes and starts them. */
  void started(String... names) {
    start(names);
    awaitWaiting(names);
    List<String> setup = new ArrayList<>(List.of("cluster", "setup", "shop"));
    setup.addAll(List.of(names));
    setup.add("--start");
    PkCall call = pk(setup.toArray(String[]::new));
    assertThat(call.err()).isEmpty();
    awaitStarted("ledger", "node1");
  }

  /** Lets these nodes make an open cluster. */
  void joined(String... names) {
    for (String name : names) {
      nodes.add(builder(name).awaitSetup(false).join());
    }
    awaitStarted("ledger", "node1");
  }

  void start(String... names) {
    for (String name : names) {
      nodes.add(builder(name).start());
    }
  }

  void awaitWaiting(String... names) {
    for (String name : names) {
      await().atMost(TIMEOUT).until(() -> stored(DocumentKey.host(name)) != null);
    }
  }

  void awaitStarted(String resource, String node) {
    await().atMost(TIMEOUT).until(() -> node.equals(active(resource)));
  }

  @Nullable String active(String resource) {
    try (ZooKeeperClusterClient client = client()) {
      return client.status().resources().stream()
          .filter(one -> one.id().equals(resource))
          .flatMap(one -> one.active().stream())
          .filter(one -> one.phase() == io.pacekeeper.api.ClusterStatus.Phase.STARTED)
          .map(one -> one.node())
          .findFirst()
          .orElse(null);
    }
  }

  List<Stored> documents() {
    try (ZooKeeperClusterClient client = client()) {
      return client.documents();
    }
  }

  @Nullable Stored stored(DocumentKey key) {
    try (ZooKeeperClusterClient client = client()) {
      return client.read(key);
    } catch (io.pacekeeper.api.HaException nobodyHasConnectedYet) {
      return null;
    }
  }

  <D extends Document> D read(DocumentKey key, Class<D> type) {
    Stored stored = stored(key);
    D document = stored == null ? null : stored.as(type);
    if (document == null) {
      throw new AssertionError("not there: " + key);
    }
    return document;
  }

  ConfigDocument config() {
    return read(DocumentKey.CONFIG, ConfigDocument.class);
  }

  LeaseDocument lease(String node) {
    return read(DocumentKey.lease(node), LeaseDocument.class);
  }

  long term() {
    return read(DocumentKey.TERM, io.pacekeeper.core.document.TermDocument.class).term();
  }

  List<Kind> kinds(String node) {
    return documents().stream()
        .map(Stored::key)
        .filter(key -> key.node().equals(node))
        .map(DocumentKey::kind)
        .toList();
  }

  ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(zooKeeper.connectString())
        .chroot(chroot)
        .cluster("shop")
        .connect();
  }

  ZooKeeperNode.Builder builder(String node) {
    return ZooKeeperNode.builder(zooKeeper.connectString())
        .chroot(chroot)
        .cluster("shop")
        .node(node)
        .awaitSetup(true)
        .companion(Companion.OFF)
        .shutdownHook(false)
        .resource(Resource.of("ledger", Idle::new).prefers("node1", 100).build());
  }

  Map<String, String> environment() {
    return Map.of(
        "PACEKEEPER_ZOOKEEPER",
        zooKeeper.connectString(),
        "PACEKEEPER_CHROOT",
        chroot,
        "PACEKEEPER_CLUSTER",
        "shop");
  }

  PkCall pk(String... arguments) {
    return PkCall.pk(environment(), arguments);
  }

  PkCall pkAnswering(String answer, String... arguments) {
    return PkCall.answering(List.of(answer), environment(), arguments);
  }

  static void assertDone(PkCall call, String... lines) {
    assertThat(call.err()).isEmpty();
    assertThat(call.out().lines()).containsExactlyInAnyOrder(lines);
    assertThat(call.status()).isEqualTo(ExitStatus.DONE);
  }

  static void assertRefused(PkCall call, String refusal) {
    assertThat(call.err()).isEqualTo("pk: " + refusal + "\n");
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(call.out()).isEmpty();
  }

  private static final class Idle implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void stop() {}
  }
}
