package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ssl.SingleCertValidatingFactory;

/** The companion trusts the certificate that its node trusts, or the status says why it cannot. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class CompanionCertificateTest extends OnPostgres {
  @TempDir Path folder;

  /** A node whose lease outlasts the test. Arguments: the URL, and the certificate's file. */
  public static void main(String[] arguments) throws Exception {
    System.setProperty("database.pem", Files.readString(Path.of(arguments[1])));
    node(arguments[0], "victim")
        .companion(Companion.REQUIRED)
        .lease(Duration.ofSeconds(60))
        .resource(service("ledger", new ArrayList<>()))
        .join();
    new CountDownLatch(1).await();
  }

  /** A factory of the application that reads a resource, of which the node cannot know. */
  public static final class OwnFactory extends SingleCertValidatingFactory {
    public OwnFactory(String ignored) throws GeneralSecurityException {
      super("classpath:database.pem");
    }
  }

  @BeforeAll
  void turnTlsOn() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "openssl is not installed");
    server.shell(
        """
        openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1 \
          -keyout data/server.key -out data/server.crt
        chmod 600 data/server.key\
        """);
    server.set("ssl", "on");
  }

  private ChildJvm startVictim(Class<?> factory, String argument) throws Exception {
    Path resources = Files.createDirectory(folder.resolve("resources"));
    String certificate = server.query("select pg_read_file('server.crt')").get(0);
    Path file = Files.writeString(resources.resolve("database.pem"), "A comment\n" + certificate);
    return closing(
        ChildJvm.startOn(
            System.getProperty("java.class.path") + File.pathSeparator + resources,
            folder.resolve("out"),
            CompanionCertificateTest.class,
            withTls(factory, argument),
            file.toString()));
  }

  private String withTls(Class<?> factory, String argument) {
    return url
        + "&sslmode=verify-full&sslfactory=%s&sslfactoryarg=%s"
            .formatted(factory.getName(), argument);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classpath:database.pem", "sys:database.pem"})
  void aCrashIsReportedWithACertificateThatOnlyTheNodeCanRead(String argument) throws Exception {
    ChildJvm victim = startVictim(SingleCertValidatingFactory.class, argument);
    soon().ignoreExceptions().until(() -> !sql("select 1 from pacekeeper.saved").isEmpty());
    soon().until(() -> sql("select 1 from pacekeeper.session").size() == 2);
    List<Activation> activations = new CopyOnWriteArrayList<>();
    closing(node(url, "survivor").resource(service("ledger", activations)).join());

    victim.process().destroyForcibly();

    nth(0, activations);
  }

  @Test
  void theStatusShowsTheRootCauseIfTheCompanionCannotConnect() throws Exception {
    startVictim(OwnFactory.class, "unused");
    HaNode other = closing(node(url, "other").join());

    soon()
        .untilAsserted(() ->
            assertThat(other.status().toString()).contains("Unable to find resource database.pem"));
  }

  @Test
  void aNodeThatLacksTheCertificateNamesItAndShowsNoPassword() {
    String slip = "file:missing.pem;password=" + PostgresServer.PASSWORD;
    HaNode node = closing(node(withTls(SingleCertValidatingFactory.class, slip), "a").start());

    assertThat(soon().until(node::connectionProblem, Optional::isPresent).orElseThrow())
        .contains("missing.pem")
        .doesNotContain(PostgresServer.PASSWORD);
  }
}
