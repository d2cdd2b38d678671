package io.pacekeeper.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of an ensemble keeps most znodes closed, and gives a team its own path. */
@Tag("slow")
class SharedEnsembleTest {
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(1));

  private EmbeddedZooKeeper server;
  private RawClient owner;

  @BeforeEach
  void closeTheRoot(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    owner = new RawClient(server.connectString());
    owner.zooKeeper().addAuthInfo("digest", "owner:example".getBytes(UTF_8));
    owner.zooKeeper().setACL("/", Ids.CREATOR_ALL_ACL, -1);
    owner.zooKeeper().create("/teams", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
  }

  @AfterEach
  void stopServer() throws Exception {
    owner.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/teams/shop", "/teams"})
  void aNodeAndAToolNeedNoRightAboveTheirOwnPath(String chroot) throws Exception {
    giveTheTeam("/teams/shop", Perms.ALL);

    try (HaNode node = node().chroot(chroot).join();
        ZooKeeperCluster tool = tool().chroot(chroot).cluster("shop").connect()) {
      SOON.until(() -> node.isActive("ledger"));
      assertThat(tool.status().nodes()).hasSize(1);
    }
  }

  @Test
  void aToolThatMayNotListTheClustersAsksForTheName() throws Exception {
    assertThatThrownBy(() -> tool().chroot("/teams").connect())
        .hasMessageContainingAll("to list the clusters in /teams", "name the cluster");
    assertThatThrownBy(() -> tool().chroot("/teams").cluster("shop").connect())
        .hasMessageStartingWith("unknown cluster shop");
  }

  @Test
  void aZnodeThatTheNodeMayNotCreateIsNamedAndTheNodeJoinsOnceItExists() throws Exception {
    try (HaNode node = node().joinTimeout(Duration.ofSeconds(2)).build()) {
      assertThatThrownBy(node::join)
          .isInstanceOf(JoinException.class)
          .hasMessage(
              "node1 could not join: permission denied to create /pacekeeper in ZooKeeper at %s as the user shop: give credentials that may, or ask the ensemble's owner for all rights on a new znode /pacekeeper",
              server.connectString());

      giveTheTeam("/pacekeeper", Perms.ALL);

      SOON.until(() -> node.isActive("ledger"));
    }
  }

  @Test
  void aDeniedCreateNamesTheZnodeAndTheRightsToGrant() throws Exception {
    giveTheTeam("/teams/shop", Perms.READ | Perms.WRITE);

    assertThatThrownBy(() -> node().chroot("/teams").joinTimeout(Duration.ofSeconds(2)).join())
        .hasMessageContaining("permission denied to create /teams/shop/")
        .hasMessageEndingWith("all rights on /teams/shop");
  }

  @Test
  void aToolWithoutCredentialsLearnsAtOnceWhatItMayNotCreate() {
    ZooKeeperClusterClient.Builder tool =
        ZooKeeperClusterClient.builder(server.connectString()).chroot("/teams/a/b").cluster("shop");
    String[] parts = {"to create /teams/a in", "as a client without credentials"};

    assertThatThrownBy(tool::exists).hasMessageContainingAll(parts);
    assertThatThrownBy(() -> tool.creating().connect()).hasMessageContainingAll(parts);
  }

  private void giveTheTeam(String path, int rights) throws Exception {
    Id team = new Id("digest", DigestAuthenticationProvider.generateDigest("shop:example"));
    List<ACL> list = new ArrayList<>(Ids.CREATOR_ALL_ACL);
    list.add(new ACL(rights, team));
    owner.zooKeeper().create(path, null, list, CreateMode.PERSISTENT);
  }

  private ZooKeeperNode.Builder node() {
    return ZooKeeperNode.builder(server.connectString())
        .cluster("shop")
        .node("node1")
        .credentials("shop", "example".toCharArray())
        .companion(Companion.OFF)
        .startupDelay(Duration.ZERO)
        .resource(Resource.whileOpen("ledger", activation -> () -> {}).build());
  }

  private ZooKeeperCluster.Builder tool() {
    return ZooKeeperCluster.builder(server.connectString())
        .credentials("shop", "example".toCharArray());
  }
}
