package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.zookeeper.companion.CompanionSettings;
import io.pacekeeper.zookeeper.companion.ZooKeeperDeathReporter;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.fixture.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ticket server is down, and ZooKeeper admits clients without a login, as by default. */
@Isolated("sets the JVM's login configuration")
@Tag("slow")
class FailedLoginTest {
  private static final String CONFIGURATION = "java.security.auth.login.config";
  private static final String FAILED = "the SASL login for ZooKeeper at %s has failed";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir static Path folder;
  private static ServerProcess server;
  private static volatile boolean ticketServerIsDown;

  /** Stands in for Kerberos, and fails as its module does. */
  public static final class Krb5StandIn implements LoginModule {
    private Subject subject;

    @Override
    public void initialize(
        Subject given, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
      subject = given;
    }

    @Override
    public boolean login() throws LoginException {
      if (ticketServerIsDown) {
        throw new LoginException("Connection refused");
      }
      subject.getPublicCredentials().add("shop");
      subject.getPrivateCredentials().add("secret");
      return true;
    }

    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public boolean abort() {
      return false;
    }

    @Override
    public boolean logout() {
      return true;
    }
  }

  @BeforeAll
  static void startServer() throws Exception {
    Path logins =
        Files.writeString(
            folder.resolve("jaas"),
            """
            Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_shop="secret"; };
            Client { %s required; };
            """
                .formatted(Krb5StandIn.class.getName()));
    server =
        ServerProcess.start(
            folder,
            List.of("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"),
            "-D" + CONFIGURATION + "=" + logins,
            "-Dzookeeper.fips-mode=false");
    System.setProperty(CONFIGURATION, logins.toString());
    Configuration.setConfiguration(null);
    ticketServerIsDown = false;
    node("existing").join().close();
  }

  @AfterAll
  static void stopServer() throws Exception {
    System.clearProperty(CONFIGURATION);
    Configuration.setConfiguration(null);
    server.close();
  }

  @BeforeEach
  void stopTheTicketServer() {
    ticketServerIsDown = true;
  }

  private static ZooKeeperNode.Builder node(String cluster) {
    return ZooKeeperNode.builder(server.connectString())
        .cluster(cluster)
        .node("node1")
        .nodeIdentities("sasl:shop")
        .property("zookeeper.fips-mode", "false")
        .joinTimeout(TIMEOUT)
        .companion(Companion.OFF);
  }

  @ParameterizedTest
  @ValueSource(strings = {"existing", "new"})
  void aNodeSaysThatItsLoginHasFailedAndJoinsWhenTheTicketServerIsBack(String cluster) {
    try (HaNode node = node(cluster).start()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(node.connectionProblem().orElse(""))
                  .startsWith(FAILED.formatted(server.connectString())));

      ticketServerIsDown = false;

      node.join();
      assertThat(node.connectionProblem()).isEmpty();
    }
  }

  @Test
  void aToolBlamesItsLoginAndNotItsRole() {
    ZooKeeperClusterClient.Builder tool =
        ZooKeeperClusterClient.builder(server.connectString())
            .cluster("existing")
            .property("zookeeper.fips-mode", "false");

    assertThatThrownBy(() -> tool.connect().close())
        .hasMessageStartingWith(FAILED.formatted(server.connectString()));
  }

  @Test
  void aCompanionSaysThatItsLoginHasFailedUntilTheTicketServerIsBack() {
    AtomicReference<String> obstacle = new AtomicReference<>("");
    ZooKeeperOptions options =
        ZooKeeperOptions.of(server.connectString(), "existing")
            .withProperty("zookeeper.fips-mode", "false");
    try (var reporter = new ZooKeeperDeathReporter(new CompanionSettings("node1", options))) {
      reporter.open(
          new DeathReporter.Log() {
            @Override
            public void obstacle(String reason) {
              obstacle.set(reason);
            }

            @Override
            public void say(String sentence) {}

            @Override
            public void warn(String sentence) {}
          });
      await()
          .atMost(TIMEOUT)
          .until(() -> obstacle.get().startsWith(FAILED.formatted(server.connectString())));

      ticketServerIsDown = false;

      await().atMost(TIMEOUT).until(() -> obstacle.get().isEmpty());
    }
  }
}
