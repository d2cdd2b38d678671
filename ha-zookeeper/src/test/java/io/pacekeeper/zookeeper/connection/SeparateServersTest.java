package io.pacekeeper.zookeeper.connection;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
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

  private static final InetSocketAddress SCRIPTED = InetSocketAddress.createUnresolved("zk", 2181);

  @TempDir Path folder;
  private final Queue<String> script = new ArrayDeque<>();
  private final SeparateServers scripted = new SeparateServers(this::nextAnswer, () -> 0);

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

  @Test
  void aServerThatIsScaledBehindOneAddressIsRefusedUntilOnlyTheFirstIsLeft() {
    try (EmbeddedZooKeeper first = server("one");
        EmbeddedZooKeeper second = server("two");
        EmbeddedZooKeeper third = server("three");
        TcpProxy service = new TcpProxy(first.connectString());
        HaNode running = node(service, "n1").join();
        HaNode late = node(service, "n2").build()) {
      service.redirect(second.connectString(), third.connectString(), first.connectString());

      late.start();

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(late.connectionProblem().orElse(""))
                  .contains(
                      "leads to a standalone server and to another server",
                      "keep only the server that has the cluster"));
      assertThatThrownBy(ZooKeeperClusterClient.builder(service.connectString())::clusters)
          .hasMessageContaining("form no ensemble");
      assertThat(ZooKeeperClusterClient.builder(second.connectString()).clusters()).isEmpty();
      assertThat(ZooKeeperClusterClient.builder(third.connectString()).clusters()).isEmpty();
      assertThat(running.localStatus().connected()).isTrue();

      service.redirect(first.connectString());

      await().atMost(TIMEOUT).until(() -> running.status().nodes().size() == 2);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "one quiet server,             5 6 7 8 9 10 11, false",
    "one busy server,              5 60 700 8000, false",
    "one server that restarts,     500 501 1 2 3 4, false",
    "one that answers at times,    5 - 7 - - 9, false",
    "two servers in turn,          500 1 501 2 502, true",
    "two servers with equal counts, 1 1 2 2 3 3, true",
    "a second one that is rarely drawn, 500 501 502 503 504 505 506 507 508 509 510 511 512 513 514 1 515 516 517 518 2, true",
    "a member of an ensemble,      5 follower, true"
  })
  void onlyACountThatFallsTwiceOrAnotherModeIsProof(String what, String answers, boolean proof) {
    assertThat(proves(answers)).as(what).isEqualTo(proof);
  }

  @Test
  void aRefusedClientDoesNotGetThroughByLuck() {
    String lucky = IntStream.range(500, 530).mapToObj(count -> count + " ").collect(joining());
    assertThat(proves(lucky + "1 530 2")).isFalse();
    assertThat(proves("500 1 501 2")).isTrue();

    assertThat(proves(lucky + "1 530 2")).isTrue();
  }

  private boolean proves(String answers) {
    script.clear();
    Splitter.on(' ').split(answers).forEach(script::add);
    return scripted.find(nextAnswer(SCRIPTED), List.of()) != null;
  }

  private ServerFacts nextAnswer(InetSocketAddress server) {
    String answer = script.isEmpty() ? "-" : script.remove();
    return new ServerFacts(
        server,
        switch (answer) {
          case "-" -> "";
          case "follower" -> "Received: 6\nMode: follower\n";
          default -> "Received: " + answer + "\nMode: standalone\n";
        });
  }

  /** Checks as a client of the first server. */
  private static @Nullable Refusal find(String servers) {
    return new ServerCheck(ZooKeeperOptions.of(servers, "shop"))
        .refusal(Addresses.of(new ConnectStringParser(servers).getServerAddresses().get(0)).get(0));
  }

  private static ZooKeeperNode.Builder node(TcpProxy service, String name) {
    return ZooKeeperNode.builder(service.connectString())
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF);
  }

  private EmbeddedZooKeeper server(String name) {
    EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve(name));
    server.start();
    return server;
  }
}
