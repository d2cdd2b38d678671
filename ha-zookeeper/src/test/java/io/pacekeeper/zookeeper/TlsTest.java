package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.OwnNetwork;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.companion.CompanionSettings;
import io.pacekeeper.zookeeper.connection.ConnectionTrial;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import io.pacekeeper.zookeeper.fixture.TlsServer;
import io.pacekeeper.zookeeper.store.ZooKeeperLayer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A server that takes TLS with a client's certificate and nothing else. */
@Tag("slow")
@Isolated("the first handshakes of a new server need the processors")
class TlsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir static Path directory;
  private static TlsServer server;

  @BeforeAll
  static void startServer() throws Exception {
    server = TlsServer.start(directory);
  }

  @AfterAll
  static void stopServer() throws Exception {
    server.close();
  }

  @Test
  void aClusterIsReachedByTlsWithTheClientsOwnSettings() {
    ZooKeeperOptions options =
        secure().withCredentials(Credentials.of("ann", "secret".toCharArray()));
    try (LayerUser user = new LayerUser(options)) {
      user.connect();
      user.committed(new Create(DocumentKey.node("node1"), NodeDocument.EMPTY));
      assertThat(user.readAll()).extracting(Stored::document).contains(NodeDocument.EMPTY);
    }
  }

  @Test
  void withoutTlsOrWithoutACertificateTheServerIsNotReached() {
    ZooKeeperClusterClient.Builder plain = client();
    // A busy server may take longer than a second to close the connection, which is the hint.
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThatThrownBy(plain::connect)
                .isInstanceOf(HaException.class)
                .hasMessageStartingWith(
                    "ZooKeeper at " + server.connectString() + " cannot be reached within 3s: ")
                .hasMessageContaining("TLS"));
    ZooKeeperClusterClient.Builder nobody = client();
    server
        .clientProperties()
        .forEach((name, value) -> {
          if (!name.contains("keyStore")) {
            nobody.property(name, value);
          }
        });
    assertThatThrownBy(nobody::connect).isInstanceOf(HaException.class);
  }

  @Test
  void aClosedConnectionMayMeanARefusedCertificate() {
    // The proxy closes each connection without an alert, because nothing is behind it.
    try (TcpProxy gone = new TcpProxy(server.connectString());
        TcpProxy closing = new TcpProxy(gone.connectString())) {
      gone.refuse();
      ZooKeeperOptions options =
          ZooKeeperOptions.of(closing.connectString(), "shop")
              .withProperty("zookeeper.client.secure", "true");

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(ConnectionTrial.explain(options))
                  .contains("refuses this client's certificate"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void aNameThatTheCertificateLacksIsNamedUnlessNobodyChecksIt(String fipsMode) {
    assumeTrue(OwnNetwork.exists(), OwnNetwork.MISSING);
    try (TcpProxy other = OwnNetwork.to(server.connectString())) {
      ZooKeeperOptions options =
          secure().withServers(other.connectString()).withProperty("zookeeper.fips-mode", fipsMode);
      ZooKeeperOptions unchecked =
          options.withProperty("zookeeper.ssl.hostnameVerification", "false");
      String lack =
          "the server's certificate lacks the name %s: connect with a name that it has"
              .formatted(other.connectString().replaceFirst(":.*", ""));

      try (ZooKeeperLayer node = new ZooKeeperLayer(options, "node1")) {
        node.start(_ -> {});
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertThat(node.connectionProblem()).contains(lack));
      }
      await().atMost(TIMEOUT).until(() -> ConnectionTrial.explain(options).startsWith(lack));
      await()
          .atMost(TIMEOUT)
          .until(() -> ConnectionTrial.explain(unchecked).startsWith("the server answers"));
    }
  }

  @Test
  void theCompanionGetsTheTlsSettingsOfNetty() {
    String name = "io.netty.handler.ssl.defaultEndpointVerificationAlgorithm";
    System.setProperty(name, "NONE");
    try {
      SortedMap<String, String> settings = new CompanionSettings("node1", secure()).toMap();
      System.clearProperty(name);

      CompanionSettings.of(settings);

      assertThat(System.getProperty(name)).isEqualTo("NONE");
    } finally {
      System.clearProperty(name);
    }
  }

  @Test
  void theCompanionOfANodeWithOpenSslConnectsWithoutTheNativeLibrary() {
    ZooKeeperOptions node = secure().withCredentials(Credentials.of("ann", "secret".toCharArray()));
    try (LayerUser creator = new LayerUser(node)) {
      creator.connect();
    }
    CompanionSettings settings =
        new CompanionSettings("node1", node.withProperty("zookeeper.ssl.sslProvider", "OPENSSL"));

    // Like a companion, this JVM lacks the library.
    try (LayerUser companion = new LayerUser(CompanionSettings.of(settings.toMap()).options())) {
      assertThatCode(companion::connect).doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "keyStore.location, missing.p12, missing.p12",
    "keyStore.password, mistyped, password was incorrect",
    "trustStore.location, missing.p12, missing.p12",
    "trustStore.password, mistyped, password was incorrect"
  })
  void aKeyStoreThatCannotBeReadIsNamedWithTheCause(String setting, String value, String cause) {
    ZooKeeperOptions options = secure().withProperty("zookeeper.ssl." + setting, value);
    String store = "zookeeper.ssl." + setting.substring(0, setting.indexOf('.'));

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(ConnectionTrial.explain(options))
                .contains(cause, "check " + store + ".location")
                .doesNotContain("mistyped"));
  }

  @Test
  void aNodeWaitsQuietlyForItsKeyStoreAndJoinsWhenThatIsThere() throws IOException {
    Path late = directory.resolve("late.p12");
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(server.connectString())
            .cluster("late")
            .node("node1")
            .companion(Companion.OFF)
            .joinTimeout(Duration.ofSeconds(8));
    server.clientProperties().forEach(builder::property);
    builder.property("zookeeper.ssl.keyStore.location", late.toString());
    Logger netty = (Logger) LoggerFactory.getLogger("io.netty.channel.ChannelInitializer");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    netty.addAppender(log);

    try (HaNode node = builder.build()) {
      assertThatThrownBy(node::join).hasMessageContaining("the key store cannot be used");
      assertThat(log.list).as("stack traces of failed attempts").hasSize(1);

      Files.copy(directory.resolve("client.p12"), late);

      await().atMost(TIMEOUT).until(() -> node.localStatus().connected());
    } finally {
      netty.detachAppender(log);
    }
  }

  @Test
  void aMissingFileOfAPasswordIsNamed() {
    ZooKeeperOptions options =
        secure().withProperty("zookeeper.ssl.keyStore.passwordPath", "missing.secret");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(ConnectionTrial.explain(options))
                .contains("NoSuchFileException: missing.secret", "check zookeeper.ssl.*"));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void withTheOptionsOfTheManualJavaWarnsNeitherInTheNodeNorInItsCompanion() throws Exception {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
    server.clientProperties().forEach((name, value) -> options.add("-D" + name + "=" + value));
    List<String> command =
        ChildJvm.command(
            options, GuardedNode.class.getName(), server.connectString(), directory.toString());

    ChildJvm.Ended ended = ChildJvm.run(directory.resolve("node.out"), new ProcessBuilder(command));

    assertThat(ended.status()).as(ended.output()).isZero();
    assertThat(ended.output()).doesNotContain("WARNING:");
  }

  /** A node that ends once its companion has connected. */
  static final class GuardedNode {
    static void main(String[] args) throws IOException {
      Path logs = Files.createTempDirectory(Path.of(args[1]), "companion");
      try (HaNode _ =
          ZooKeeperNode.builder(args[0])
              .cluster("guarded")
              .node("node1")
              .companion(Companion.REQUIRED)
              .companionLog(logs)
              .join()) {
        await().atMost(TIMEOUT).until(() -> hasConnected(logs));
      }
    }

    private static boolean hasConnected(Path logs) throws IOException {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(logs)) {
        for (Path file : files) {
          if (Files.readString(file).contains("ready to write to")) {
            return true;
          }
        }
        return false;
      }
    }
  }

  private static ZooKeeperOptions secure() {
    ZooKeeperOptions options = ZooKeeperOptions.of(server.connectString(), "shop");
    for (var property : server.clientProperties().entrySet()) {
      options = options.withProperty(property.getKey(), property.getValue());
    }
    return options;
  }

  private static ZooKeeperClusterClient.Builder client() {
    return ZooKeeperClusterClient.builder(server.connectString())
        .cluster("shop")
        .timeout(Duration.ofSeconds(3));
  }
}
