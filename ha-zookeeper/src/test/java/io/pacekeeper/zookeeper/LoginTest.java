package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.connection.AnonymousRead;
import io.pacekeeper.zookeeper.connection.DedicatedSession;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.fixture.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes and administrators who log in by SASL, at servers that serve nobody else. */
@Isolated
@Tag("slow")
class LoginTest {
  private static final String CONFIGURATION = "java.security.auth.login.config";
  private static final String MODULE =
      "org.apache.zookeeper.server.auth.DigestLoginModule required";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ChangeNote NOTE =
      new ChangeNote("ann", "a test", Instant.parse("2026-11-30T00:00:00Z"));

  @TempDir static Path folder;
  private static ServerProcess server;

  private final Set<String> active = new ConcurrentSkipListSet<>();

  @BeforeAll
  static void startServer() throws Exception {
    Path servers =
        Files.writeString(
            folder.resolve("server.jaas"),
            "Server { " + MODULE + " user_shop=\"secret\" user_ann=\"sesame\"; };\n");
    server =
        ServerProcess.start(
            folder,
            List.of("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"),
            "-D" + CONFIGURATION + "=" + servers,
            "-Dzookeeper.fips-mode=false",
            "-Dzookeeper.sessionRequireClientSASLAuth=true");
    Path clients =
        Files.writeString(
            folder.resolve("clients.jaas"),
            login("Shop", "shop", "secret")
                + login("Ann", "ann", "sesame")
                + login("Wrong", "shop", "guess"));
    System.setProperty(CONFIGURATION, clients.toString());
    Configuration.setConfiguration(null);
  }

  private static String login(String name, String user, String password) {
    return "%s { %s username=\"%s\" password=\"%s\"; };\n".formatted(name, MODULE, user, password);
  }

  @AfterAll
  static void stopServer() throws Exception {
    System.clearProperty(CONFIGURATION);
    Configuration.setConfiguration(null);
    server.close();
  }

  private ZooKeeperNode.Builder node(String login) {
    return ZooKeeperNode.builder(server.connectString())
        .cluster("shop")
        .node("node1")
        .nodeIdentities("sasl:shop")
        .property("zookeeper.sasl.clientconfig", login)
        .property("zookeeper.fips-mode", "false")
        .startupDelay(Duration.ZERO)
        .joinTimeout(Duration.ofSeconds(10))
        .companion(Companion.REQUIRED)
        .companionLog(folder)
        .resource(
            Resource.whileOpen(
                    "ledger",
                    activation -> {
                      active.add("ledger");
                      return () -> active.remove("ledger");
                    })
                .build());
  }

  private static ZooKeeperClusterClient.Builder client(String login) {
    return ZooKeeperClusterClient.builder(server.connectString())
        .cluster("shop")
        .timeout(Duration.ofSeconds(5))
        .property("zookeeper.sasl.clientconfig", login)
        .property("zookeeper.fips-mode", "false");
  }

  @Test
  void theClusterIsForTheLoginOfItsNodesAndForThoseWhoGetARole() throws Exception {
    try (HaNode node = node("Shop").join()) {
      await().atMost(TIMEOUT).until(() -> active.contains("ledger"));
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(Files.readString(companionLog(node))).contains("ready to write"));
      assertThat(Files.readString(companionLog(node)))
          .doesNotContain("permission denied", "refused");
      try (ZooKeeperClusterClient ann = client("Ann").connect()) {
        assertThatThrownBy(ann::status).hasMessageContaining("has no role in it");
        try (ZooKeeperClusterClient nodes = client("Shop").connect()) {
          nodes.access().grant(Role.OPERATOR, "sasl:ann", null, NOTE);
          assertThat(nodes.access().readAnonymously(TIMEOUT)).containsValue(AnonymousRead.REFUSED);
        }
        assertThat(Standby.set(ann, "node1", true, NOTE)).isTrue();
      }
    }
  }

  @Test
  void whoeverLogsInWronglyOrNotAtAllIsToldSo() {
    assertThatThrownBy(() -> client("Wrong").connect())
        .hasMessage(
            "ZooKeeper at "
                + server.connectString()
                + " refused the login: check the name and its password or ticket (the log has"
                + " details)");
    assertThatThrownBy(
            () -> client("Ann").property("zookeeper.sasl.client", "false").connect().status())
        .hasMessageContaining("require authentication");
    assertThatThrownBy(() -> node("Wrong").join())
        .isInstanceOf(JoinException.class)
        .hasMessageContaining("refused the login");
  }

  @Test
  void aDigestLoginInFipsModeFailsAtOnceAndWorksWithTheAdvisedSetting() {
    String advice = "forbids this DIGEST-MD5 login: set -Dzookeeper.fips-mode=false";
    ZooKeeperClusterClient.Builder tool =
        ZooKeeperClusterClient.builder(server.connectString())
            .property("zookeeper.sasl.clientconfig", "Shop");
    ZooKeeperNode.Builder node =
        ZooKeeperNode.builder(server.connectString())
            .cluster("fips")
            .node("node1")
            .companion(Companion.OFF)
            .joinTimeout(TIMEOUT)
            .property("zookeeper.sasl.clientconfig", "Shop");

    assertThatThrownBy(tool::clusters).hasMessageContaining(advice);
    long begun = System.nanoTime();
    assertThatThrownBy(node::join).isInstanceOf(JoinException.class).hasMessageContaining(advice);
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(TIMEOUT.dividedBy(2));

    System.setProperty("zookeeper.fips-mode", "false");
    try (HaNode joined = node.join()) {
      assertThat(joined.connectionProblem()).isEmpty();
    } finally {
      System.clearProperty("zookeeper.fips-mode");
    }
  }

  @Test
  void theCompanionsSessionHearsOfALoginThatFipsModeForbids() throws Exception {
    AtomicInteger changes = new AtomicInteger();
    try (DedicatedSession session =
        new DedicatedSession(
            ZooKeeperOptions.of(server.connectString(), "shop")
                .withProperty("zookeeper.sasl.clientconfig", "Shop"),
            changes::incrementAndGet)) {
      session.repair();

      await("the connection, and then the refusal").atMost(TIMEOUT).until(() -> changes.get() >= 2);
    }
  }

  @Test
  void aRefusedSessionIsReplacedEverMoreSlowly() throws Exception {
    try (TcpProxy proxy = new TcpProxy(server.connectString());
        DedicatedSession session =
            new DedicatedSession(
                ZooKeeperOptions.of(proxy.connectString(), "shop")
                    .withProperty("zookeeper.sasl.clientconfig", "Wrong")
                    .withProperty("zookeeper.fips-mode", "false"))) {
      long begun = System.nanoTime();

      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> {
            session.repair();
            return proxy.connections() >= 6;
          });

      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(3));
    }
  }

  @Test
  void aLoginFileForSomethingElseDisturbsNobody(@TempDir Path data) throws Exception {
    // The file has no section Client.
    try (ServerProcess plain = ServerProcess.start(data, List.of());
        TcpProxy proxy = new TcpProxy(plain.connectString());
        HaNode node =
            ZooKeeperNode.builder(proxy.connectString())
                .cluster("shop")
                .node("node2")
                .companion(Companion.PREFERRED)
                .companionLog(folder)
                .join();
        ZooKeeperClusterClient client =
            ZooKeeperClusterClient.builder(plain.connectString()).connect()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(companionLog(node)).content().contains("say ready to write"));
      await().atMost(TIMEOUT).until(() -> "".equals(unguarded(client)));

      assertThat(node.admin().standby("node2").preview()).isNotNull();
      assertThat(proxy.usedConnections()).isLessThan(10);
    }
  }

  @Test
  void aNodeWhoseCompanionLacksTheLoginRunsButIsNotGuarded() {
    // This JVM keeps the logins that it has read, as if the application had set them in code.
    assertThat(Configuration.getConfiguration().getAppConfigurationEntry("Shop")).isNotNull();
    String file = System.clearProperty(CONFIGURATION);
    try (HaNode node = node("Shop").cluster("in-code").join();
        ZooKeeperClusterClient client = client("Shop").cluster("in-code").connect()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(unguarded(client)).contains("cannot report a crash", CONFIGURATION));
      await().atMost(TIMEOUT).until(() -> node.isActive("ledger"));
    } finally {
      System.setProperty(CONFIGURATION, file);
    }
  }

  private static String unguarded(ZooKeeperClusterClient client) {
    return client.documents().stream()
        .map(stored -> stored.as(MemberDocument.class))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow()
        .unguarded();
  }

  private static Path companionLog(HaNode node) {
    return folder.resolve(
        "companion-shop-%s-%s.log".formatted(node.name(), ProcessHandle.current().pid()));
  }
}
