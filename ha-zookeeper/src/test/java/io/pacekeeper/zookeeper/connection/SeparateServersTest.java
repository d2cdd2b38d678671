package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Isolated, because a server that answers late proves nothing. */
@Isolated
@Tag("slow")
class SeparateServersTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder;

  @Test
  void nodesAndToolsRefuseStandaloneServersUntilOnlyOneIsLeft() throws Exception {
    try (EmbeddedZooKeeper one = server("one");
        EmbeddedZooKeeper two = server("two")) {
      String both = one.connectString() + "," + two.connectString();
      ZooKeeperClusterClient.Builder tool = ZooKeeperClusterClient.builder(both);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThatThrownBy(tool::connect).hasMessageContaining("form no ensemble"));
      try (HaNode node =
          ZooKeeperNode.builder(both).cluster("shop").node("n1").companion(Companion.OFF).build()) {
        node.start();
        await()
            .atMost(TIMEOUT)
            .until(() -> node.connectionProblem().orElse("").contains("form no ensemble"));
        assertThat(ZooKeeperClusterClient.builder(one.connectString()).clusters()).isEmpty();
        assertThat(ZooKeeperClusterClient.builder(two.connectString()).clusters()).isEmpty();

        two.stop();

        await().atMost(TIMEOUT).until(() -> node.localStatus().connected());
      }
    }
  }

  @Test
  void aSecondAddressOfTheServerAndASilentOneProveNothing() {
    try (EmbeddedZooKeeper server = server("one");
        TcpProxy alias = new TcpProxy(server.connectString());
        TcpProxy silent = new TcpProxy(server.connectString())) {
      silent.freeze();
      String all =
          String.join(",", server.connectString(), alias.connectString(), silent.connectString());

      assertThat(find(all)).isNull();
      assertThat(alias.connections()).isPositive();
    }
  }

  @Test
  void aMemberOfAnEnsembleIsUsedWithoutAskingOthersAndAStrayServerIsNot() throws Exception {
    try (Ensemble ensemble = new Ensemble(folder, 5);
        EmbeddedZooKeeper stray = server("stray");
        TcpProxy other = new TcpProxy(stray.connectString())) {
      assertThat(find(ensemble.connectString() + "," + other.connectString())).isNull();
      assertThat(other.connections()).isZero();

      await()
          .atMost(TIMEOUT)
          .until(() -> find(stray.connectString() + "," + ensemble.connectString()) != null);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "5, 6, standalone, 7, false",
    "5, 5, standalone, 7, true",
    "5, 7, standalone, 7, true",
    "5, 6, follower, 7, true",
    "500, 1, standalone, 2, false"
  })
  void onlyACountOutOfOrderOrAnotherModeIsProof(
      int before, int between, String mode, int after, boolean proof) {
    assertThat(
            SeparateServers.isAnother(
                answer(before, "standalone"), answer(between, mode), answer(after, "standalone")))
        .isEqualTo(proof);
  }

  private static String answer(int received, String mode) {
    return "Received: " + received + "\nMode: " + mode + "\n";
  }

  /** Checks as a client of the first server. */
  private static @Nullable String find(String servers) {
    return SeparateServers.find(
        ZooKeeperOptions.of(servers, "shop"),
        new ConnectStringParser(servers).getServerAddresses().get(0));
  }

  private EmbeddedZooKeeper server(String name) {
    EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve(name));
    server.start();
    return server;
  }
}
