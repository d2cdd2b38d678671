package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.companion.CompanionSettings;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A connect string such as {@code zk1:2181/prod}. */
@Tag("slow")
class ConnectStringPathTest {
  private EmbeddedZooKeeper server;
  private String servers;
  private RawClient raw;
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Logger logger =
      (Logger) LoggerFactory.getLogger("io.pacekeeper.zookeeper.store.Namesakes");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          if (line.getFormattedMessage().contains(servers + "/")) {
            warnings.add(line.getFormattedMessage());
          }
        }
      };

  @BeforeEach
  void startServer(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    servers = server.connectString();
    raw = new RawClient(servers);
    appender.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(appender);
  }

  @AfterEach
  void stopServer() throws Exception {
    logger.detachAppender(appender);
    raw.close();
    server.close();
  }

  @Test
  void thePathLeadsToTheSameClusterAsTheChrootOfOlderReleases() {
    try (HaNode first = node("node1", "/prod").join();
        HaNode second = node("node2", "").chroot("/prod/pacekeeper").join();
        ZooKeeperCluster tool = ZooKeeperCluster.builder(servers + "/prod").connect()) {
      assertThat(tool.status().nodes())
          .extracting(NodeStatus::name)
          .containsExactly(first.name(), second.name());
    }
  }

  @Test
  void theCompanionGetsTheSameCluster() {
    CompanionSettings given =
        new CompanionSettings("node1", ZooKeeperOptions.of("zk1:2181,zk2:2181/prod", "shop"));

    assertThat(CompanionSettings.of(given.toMap()).options().describe())
        .isEqualTo("cluster shop (/prod/pacekeeper/shop in zk1:2181,zk2:2181)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/prod", "/pacekeeper"})
  void noSecondClusterIsCreatedAndBothRemediesWork(String chroot) throws Exception {
    try (HaNode first = node("node1", "").chroot(chroot).join()) {
      assertThatThrownBy(() -> node("node2", "/prod").joinTimeout(Duration.ofSeconds(2)).join())
          .hasMessage(
              "node2 could not join: cluster shop exists in %s of ZooKeeper at %s, and a second one in /prod/pacekeeper could run its services twice: remove /prod from the servers, and give the chroot %s to use that cluster, or the chroot /prod/pacekeeper to create a separate one",
              chroot, servers, chroot);
      assertThat(raw.zooKeeper().exists("/prod/pacekeeper", false)).isNull();

      try (HaNode same = node("node2", "").chroot(chroot).join();
          HaNode separate = node("node3", "").chroot("/prod/pacekeeper").join();
          HaNode withPath = node("node4", "/prod").join()) {
        assertThat(nodesOf(same)).containsExactly(first.name(), "node2");
        assertThat(nodesOf(withPath)).containsExactly(separate.name(), "node4");
      }
    }
  }

  @Test
  void aNodeWithoutThePathCreatesNothingAndJoinsWithTheAdvisedServers() throws Exception {
    try (HaNode first = node("node1", "/prod").join()) {
      String refusal = refusalOf(node("node2", ""));
      assertThat(refusal)
          .isEqualTo(
              "node2 could not join: cluster shop exists in /prod/pacekeeper, and a second one in /pacekeeper could run its services twice: to stay in /pacekeeper, give the chroot /pacekeeper; if you meant the other cluster, end all nodes that lack its path, and then give the servers %s/prod",
              servers);
      assertThat(raw.zooKeeper().exists("/pacekeeper", false)).isNull();

      String advised = advised("the servers", refusal).substring(servers.length());
      try (HaNode corrected = node("node2", advised).join()) {
        assertThat(nodesOf(corrected)).containsExactly(first.name(), "node2");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/shops"})
  void theAdvisedChrootCreatesASeparateClusterWhichThenNeedsNoChroot(String path) {
    node("node1", path + "/prod").join().close();
    String refusal = refusalOf(node("node2", path));
    assertThat(refusal.contains("remove /shops from the servers")).isEqualTo(!path.isEmpty());

    try (HaNode separate = node("node2", "").chroot(advised("the chroot", refusal)).join();
        HaNode asBefore = node("node3", path).join()) {
      assertThat(nodesOf(asBefore)).containsExactly(separate.name(), "node3");
    }
  }

  @ParameterizedTest
  @CsvSource({"/prod, ''", "'', /prod"})
  void aNodeThatIsRefusedBesideANamesakeEndsWithAnError(String existing, String mistaken) {
    node("node1", existing).join().close();

    try (HaNode refused = node("node2", mistaken).start()) {
      assertThat(refused.whenClosed())
          .failsWithin(Duration.ofSeconds(30))
          .withThrowableThat()
          .withMessageContaining("could run its services twice");
    }
  }

  @Test
  void anotherNameOrAnotherPathIsNoSlip() {
    node("node1", "/prod").join().close();

    node("node1", "/staging").join().close();
    node("node1", "").cluster("office").join().close();

    assertThat(warnings).isEmpty();
  }

  @Test
  void aChrootAboveANamesakeIsOnlyWarnedOfAndOnlyAtTheCreation() {
    node("node1", "/prod").join().close();

    node("node2", "").chroot("/prod").join().close();
    node("node3", "").chroot("/prod").join().close();

    await().atMost(Duration.ofMinutes(1)).until(() -> !warnings.isEmpty());
    assertThat(warnings)
        .containsExactly(
            "cluster shop is new in /prod, but one of that name exists in /prod/pacekeeper, and both can run the same services: if you meant that one, end this JVM, and give it the servers %s/prod and no chroot"
                .formatted(servers));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/prod"})
  void aRunningNodeCreatesItsWipedClusterAgainBesideANamesake(String path) throws Exception {
    try (HaNode running = node("node1", path).lease(Duration.ofSeconds(4)).join()) {
      String other = path.isEmpty() ? "/prod/pacekeeper" : "/pacekeeper";
      node("node2", "").chroot(other).join().close();
      String root = path + "/pacekeeper/shop";
      long created = raw.zooKeeper().exists(root, false).getCzxid();

      // The node may write between the listing and the deletion.
      await().ignoreExceptions().until(() -> ZKUtil.deleteRecursive(raw.zooKeeper(), root, 1000));
      server.stop();
      server.start();

      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptions()
          .until(() -> raw.zooKeeper().exists(root, false).getCzxid() > created);
    }
  }

  @Test
  void neitherAToolNorACuratorClientWithoutThePathCreatesASecondCluster() throws Exception {
    node("node1", "/prod").credentials("ann", "secret".toCharArray()).join().close();
    ZooKeeperClusterClient.Builder tool = ZooKeeperClusterClient.builder(servers).cluster("shop");
    String refusal = "cluster shop exists in /prod/pacekeeper";

    assertThatThrownBy(tool::exists).hasMessageStartingWith(refusal);
    assertThatThrownBy(() -> tool.creating().connect()).hasMessageStartingWith(refusal);
    try (CuratorFramework client =
        CuratorFrameworkFactory.newClient(servers, new RetryOneTime(1))) {
      ZooKeeperNode.Builder node = ZooKeeperNode.builder(client).companion(Companion.OFF);
      assertThat(refusalOf(node.cluster("shop").node("node2"))).contains(refusal);
    }
    assertThat(raw.zooKeeper().exists("/pacekeeper", false)).isNull();
  }

  @Test
  void aToolCreatesNoSecondClusterBesideOneThatItMayNotRead() throws Exception {
    node("node1", "").credentials("ann", "secret".toCharArray()).join().close();
    ZooKeeperClusterClient.Builder tool =
        ZooKeeperClusterClient.builder(servers + "/prod").cluster("shop");

    assertThatThrownBy(tool::exists).hasMessageStartingWith("cluster shop exists in /pacekeeper");
    assertThatThrownBy(() -> tool.creating().connect())
        .hasMessageStartingWith("cluster shop exists in /pacekeeper");
    assertThat(raw.zooKeeper().exists("/prod", false)).isNull();
  }

  @Test
  void neitherAnotherClusterNorAZnodeOfTheApplicationIsAnObstacle() throws Exception {
    node("node1", "").cluster("office").join().close();
    for (String path : List.of("/prod", "/prod/shop", "/prod/shop/config", "/prod/shop/leases")) {
      raw.zooKeeper().create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    try (HaNode node = node("node1", "/prod").join()) {
      assertThat(nodesOf(node)).containsExactly("node1");
    }
  }

  @Test
  void aToolThatFindsNoClusterBelowThePathNamesTheChroot() {
    node("node1", "").chroot("/prod").join().close();

    assertThatThrownBy(() -> ZooKeeperCluster.builder(servers + "/prod").connect())
        .hasMessageEndingWith("remove it, and give their chroot, as in pk --chroot /prod");
    assertThat(ZooKeeperClusterClient.builder(servers).chroot("/prod").clusters())
        .containsExactly("shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pacekeeper", "/prod/pacekeeper", "/"})
  void aPathTogetherWithAChrootIsRefused(String chroot) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ZooKeeperNode.builder("zk1:2181/prod").chroot(chroot))
        .withMessage(
            "the ZooKeeper servers 'zk1:2181/prod' have a path, and the chroot %s is given too: the path alone means the chroot /prod/pacekeeper; keep only the one with which the cluster has run so far, because the other may create a second cluster",
            chroot);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ZooKeeperCluster.builder("zk1:2181/prod").chroot(chroot));
  }

  @Test
  void aSlashAloneIsNoPath() {
    assertThat(ZooKeeperOptions.of("zk1:2181/", "shop"))
        .isEqualTo(ZooKeeperOptions.of("zk1:2181", "shop"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"zk1:2181/prod,zk2:2181/prod", "zk1:2181/prod/", "zk1:2181/../prod"})
  void aMalformedPathIsOneSentence(String connectString) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ZooKeeperNode.builder(connectString))
        .withMessage(
            "the ZooKeeper servers may end with one path of names, as in host:port,host:port/prod, but theirs has an empty or invalid name");
  }

  private ZooKeeperNode.Builder node(String name, String path) {
    return ZooKeeperNode.builder(servers + path)
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF);
  }

  private static String refusalOf(ZooKeeperNode.Builder node) {
    Throwable refusal =
        catchThrowable(() -> node.joinTimeout(Duration.ofSeconds(3)).join().close());
    assertThat(refusal).as("the refusal").isInstanceOf(HaException.class);
    return refusal.getMessage();
  }

  private static String advised(String setting, String refusal) {
    return refusal.replaceFirst(".*give " + setting + " ([^; ]+).*", "$1");
  }

  private static List<String> nodesOf(HaNode node) {
    return node.status().nodes().stream().map(NodeStatus::name).toList();
  }
}
