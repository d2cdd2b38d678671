package io.pacekeeper.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.OwnNetwork;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node creates no cluster that is open to a network, unless it is asked to. */
@Tag("slow")
class OpenClusterTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder;
  private EmbeddedZooKeeper server;
  private TcpProxy network;

  @BeforeEach
  void startServer() {
    assumeTrue(OwnNetwork.exists(), OwnNetwork.MISSING);
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
    network = OwnNetwork.to(server.connectString());
  }

  @AfterEach
  void stopServer() {
    if (server != null) {
      network.close();
      server.close();
    }
  }

  private ZooKeeperNode.Builder node() {
    return node(network.connectString());
  }

  private static ZooKeeperNode.Builder node(String servers) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .startupDelay(Duration.ZERO)
        .joinTimeout(TIMEOUT);
  }

  private static void assertRefused(ZooKeeperNode.Builder node) {
    assertThatThrownBy(() -> node.join().close())
        .isInstanceOf(JoinException.class)
        .hasMessageContaining("would be open to everybody")
        .hasMessageContainingAll("user:password", "credentialsFile(path)", "noCredentials(true)");
  }

  private boolean isOpen() {
    try (var client =
        ZooKeeperClusterClient.builder(server.connectString()).cluster("shop").connect()) {
      return client.isOpen();
    }
  }

  @Test
  void aNodeIsRefusedAtOnceAndCreatesNothing() throws Exception {
    long start = System.nanoTime();
    assertRefused(node());

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIMEOUT);
    try (RawClient raw = new RawClient(server.connectString())) {
      assertThat(raw.zooKeeper().getChildren("/", false)).containsExactly("zookeeper");
    }
  }

  @Test
  void theAdvisedCredentialsFileGivesAProtectedCluster() throws Exception {
    assertRefused(node());

    node().credentialsFile(Files.writeString(folder.resolve("secret"), "shop:pw\n")).join().close();

    assertThat(isOpen()).isFalse();
  }

  @Test
  void theAdvisedSettingGivesAnOpenClusterThatLaterNodesJoinWithoutIt() {
    assertRefused(node());

    node().noCredentials(true).join().close();

    assertThat(isOpen()).isTrue();
    node().node("node2").join().close();
  }

  @Test
  void theSettingDoesNotOpenTheClusterOfANodeWithCredentials() {
    node().noCredentials(true).credentials("shop", "pw".toCharArray()).join().close();

    assertThat(isOpen()).isFalse();
  }

  @Test
  void onlyServersThatAreAllOnLoopbackNeedNoSetting() {
    assertRefused(node(server.connectString() + "," + network.connectString()));

    node(server.connectString().replace("127.0.0.1", "localhost")).join().close();

    assertThat(isOpen()).isTrue();
  }

  @Test
  void aRefusedNodeThatNobodyWaitsForEndsWithTheRefusal() {
    try (HaNode refused = node().start()) {
      assertThat(refused.whenClosed())
          .failsWithin(TIMEOUT)
          .withThrowableThat()
          .withMessageContaining("would be open to everybody");
    }
  }

  @Test
  void aNodeThatHasJoinedOutlastsARefusal() throws Exception {
    try (Ensemble ensemble = ensembleAt(ownAddress());
        TcpProxy tunnel = new TcpProxy(server.connectString());
        HaNode running =
            withAgent(node(tunnel.connectString()))
                .sessionTimeout(Duration.ofSeconds(2))
                .lease(Duration.ofSeconds(2))
                .join()) {
      tunnel.redirect(ensemble.connectString());
      tunnel.cut();

      await()
          .atMost(TIMEOUT)
          .until(() -> running.connectionProblem().orElse("").contains("could run programs"));

      tunnel.redirect(server.connectString());
      tunnel.cut();
      await().atMost(TIMEOUT).until(() -> running.localStatus().connected());
    }
  }

  @Test
  void anEmptyOpenZnodeIsNoClusterYet() throws Exception {
    try (RawClient owner = new RawClient(server.connectString())) {
      owner.zooKeeper().create("/shop", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

      assertThatThrownBy(() -> node().chroot("/").join().close())
          .hasMessageContainingAll("would be open", "pk access protect");

      assertThat(owner.zooKeeper().getChildren("/shop", false)).isEmpty();
    }
  }

  @Test
  void theAccessListThatAnApplicationHasGivenTheZnodeCounts() throws Exception {
    try (RawClient owner = new RawClient(server.connectString())) {
      owner.zooKeeper().addAuthInfo("digest", "shop:pw".getBytes(UTF_8));
      owner.zooKeeper().create("/shop", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    }

    node().chroot("/").credentials("shop", "pw".toCharArray()).join().close();
  }

  @Test
  void aRunningNodeCreatesItsOpenClusterAgainAfterAWipe() throws Exception {
    node().noCredentials(true).join().close();
    try (EmbeddedZooKeeper empty = new EmbeddedZooKeeper(folder.resolve("empty"));
        HaNode running =
            node().sessionTimeout(Duration.ofSeconds(2)).lease(Duration.ofSeconds(2)).join()) {
      empty.start();

      network.redirect(empty.connectString());
      network.cut();

      try (RawClient raw = new RawClient(empty.connectString())) {
        await()
            .atMost(TIMEOUT)
            .until(() -> raw.zooKeeper().exists("/pacekeeper/shop/leases", false) != null);
      }
      await().atMost(TIMEOUT).until(() -> running.connectionProblem().isEmpty());
    }
  }

  @Test
  void localhostIsNotExemptIfItsEnsembleHasAnotherAddress() throws Exception {
    try (Ensemble ensemble = ensembleAt(ownAddress())) {
      String servers = ensemble.connectString();

      assertRefused(node(servers));
      assertThatThrownBy(ZooKeeperClusterClient.builder(servers).cluster("shop")::exists)
          .hasMessageContaining("would be open to everybody");

      node(servers).noCredentials(true).join().close();
      node(servers).join().close();
      assertThatThrownBy(withAgent(node(servers))::join).hasMessageContaining("could run programs");
    }
  }

  @Test
  void anEnsembleOnLoopbackNeedsNoSetting() throws Exception {
    try (Ensemble ensemble = ensembleAt("127.0.0.1")) {
      String servers = ensemble.connectString();

      assertThat(ZooKeeperClusterClient.builder(servers).cluster("shop").exists()).isFalse();
      node(servers).join().close();
    }
  }

  private ZooKeeperNode.Builder withAgent(ZooKeeperNode.Builder node) {
    return node.agentFolder(folder)
        .resource(Resource.of("printer", new AgentDefinition("ocf:shop:Printer")).build());
  }

  private String ownAddress() {
    return network.connectString().replaceFirst(":.*", "");
  }

  /** Starts an ensemble of one member, which takes its clients on loopback. */
  private Ensemble ensembleAt(String host) throws IOException {
    return new Ensemble(
        folder,
        1,
        List.of(
            "tickTime=1000",
            "initLimit=10",
            "syncLimit=5",
            "standaloneEnabled=false",
            "server.1=%s:%s:%s".formatted(host, Ports.reserve(), Ports.reserve())),
        file ->
            ChildJvm.command(
                List.of("-Xmx128m", "-XX:TieredStopAtLevel=1"),
                QuorumPeerMain.class.getName(),
                file));
  }
}
