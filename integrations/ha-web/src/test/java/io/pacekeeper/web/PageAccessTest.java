package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.document.AccessDocument;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Who may see and change what. */
@Timeout(60)
@Isolated("It captures a logger that other tests use")
class PageAccessTest {
  @TempDir static Path folder;
  @AutoClose private static Shop shop;
  private static PageServer server;

  @BeforeAll
  static void start() {
    shop = new Shop(folder);
    server = shop.serve(shop.page().allowChanges(true).host("shop.example"), 0);
  }

  @Test
  void nothingOfTheClusterIsShownWithoutALogin() throws IOException {
    try (Socket watching = new Visitor(server).as("bob").watch()) {
      assertThat(watching.isConnected()).isTrue();
      for (String request :
          List.of(
              "GET /session",
              "GET /events",
              "GET /explain?resource=ledger",
              "GET /result?id=1",
              "POST /preview",
              "POST /begin")) {
        assertThat(new Visitor(server).ask(request, "{}").status()).as(request).isEqualTo(401);
      }
    }
  }

  @Test
  void wrongPasswordsAreRefusedLoggedAndLimited() throws IOException {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    ((Logger) LoggerFactory.getLogger(ClusterPage.class)).addAppender(log);
    Visitor visitor = new Visitor(shop.serve(shop.page(), 0));

    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(visitor.logIn("ann", "guessed").status()).isEqualTo(403);
    }

    assertThat(visitor.logIn("ann", Shop.password("ann")).status()).isEqualTo(429);
    synchronized (log) { // Other tests may be logging right now.
      log.stop();
    }
    assertThat(log.list.toString())
        .contains("refused POST /login from 127.0.0.1", "ann")
        .doesNotContain("guessed");
  }

  @ParameterizedTest
  @CsvSource({
    "Host, other.example, under that name",
    "Host, shop.example, must use TLS",
    "X-Forwarded-For, 192.0.2.1, under that name",
    "Origin, http://other.example, another site",
    "Origin, http://localhost:1, another site",
    "Origin, null, another site",
    "Sec-Fetch-Site, same-site, another site"
  })
  void foreignRequestsCannotEvenRead(String header, String value, String reason)
      throws IOException {
    Visitor.Answer answer =
        new Visitor(server).as("ann").with(header, value).get("/explain?resource=ledger");

    assertThat(answer.status()).isEqualTo(403);
    assertThat(answer.body()).contains(reason);
  }

  @Test
  void anExplanationHasScoresAsNumbersAndNoEmptyFields() throws IOException {
    assertThat(new Visitor(server).as("bob").get("/explain?resource=mailer").body())
        .contains("\"score\":-1000000")
        .doesNotContain(":null", ":[]");
  }

  @Test
  void thePageIsReadOnlyByDefault() throws IOException {
    assertThat(
            new Visitor(shop.serve(shop.page(), 0))
                .as("ann")
                .change("disable", "ledger", "")
                .body())
        .contains("read-only");
  }

  @Test
  void anObserverGainsNothingFromAnOperatorWhoLooksToo() throws IOException {
    new Visitor(server).as("ann").get("/session");

    assertThat(new Visitor(server).as("bob").change("standby", "", "node1").body())
        .contains("permission denied");
  }

  @ParameterizedTest
  @CsvSource({
    "ban, clear, node3",
    "move, clear, node2",
    "standby, unstandby, node3",
    "disable, enable, ''"
  })
  @Tag("slow")
  void anOperatorChangesSomethingAndTakesItBack(String verb, String undo, String node)
      throws IOException {
    Visitor ann = new Visitor(server).as("ann");

    confirm(ann, verb, node);
    await().until(() -> !shop.node("node3").isActive("mailer"));
    confirm(ann, undo, node);
    await().until(() -> shop.node("node3").isActive("mailer"));
  }

  @Test
  void aCleanupLetsAResourceReturn() throws IOException {
    shop.faults.put("mailer@node3", "broken");
    await().until(() -> shop.node("node2").isActive("mailer"));
    shop.faults.clear();

    confirm(new Visitor(server).as("ann"), "cleanup", "");

    await().until(() -> shop.node("node3").isActive("mailer"));
    assertThat(shop.node("node3").status().toText()).contains("by ann via the web page");
  }

  @Test
  void aMoveThatWouldNotLastIsRefusedAsInPk() throws IOException {
    Visitor.Answer answer =
        new Visitor(server)
            .as("ann")
            .post(
                "/preview",
                Map.of("verb", "move", "resource", "mailer", "node", "node2", "sticky", "false"));

    assertThat(answer.status()).isEqualTo(409);
    assertThat(answer.body()).contains("mailer would not stay on node2");
  }

  /** While the cluster is busy, a preview may be outdated at once. */
  private static void confirm(Visitor visitor, String verb, String node) {
    Visitor.Answer result =
        await()
            .atMost(Duration.ofSeconds(50))
            .until(() -> visitor.change(verb, "mailer", node), answer -> answer.status() != 412);
    assertThat(result.body()).contains("\"state\":\"done\"");
  }

  @Test
  void badRequestsGetOneSentence() throws IOException {
    Visitor ann = new Visitor(server).as("ann");

    assertThat(
            ann.post("/begin", Map.of("verb", "disable", "resource", "ledger", "digest", "old"))
                .body())
        .contains("nothing was done");
    assertThat(ann.change("move", "mailer", "node1").body())
        .contains("mailer cannot move to node1");
    assertThat(ann.change("disable", "leger", "").body())
        .startsWith("unknown resource leger (did you mean ledger?)");
    for (String body : List.of("", "{", "[".repeat(3000), "{\"verb\":\"delete\"}")) {
      assertThat(ann.ask("POST /begin", body).status()).isEqualTo(400);
    }
    assertThat(ann.ask("POST /change", "{}").status()).isEqualTo(404);
    assertThat(ann.get("/Session.class").status()).isEqualTo(404);
    ann.headers.remove("Origin");
    assertThat(ann.change("disable", "ledger", "").body()).contains("another site");
  }

  @Test
  @Tag("slow")
  void aSessionEndsWithItsLogoutItsRoleOrItsTime() throws IOException {
    Visitor ann = new Visitor(server).as("ann");
    ann.post("/logout", Map.of());
    assertThat(ann.get("/session").status()).isEqualTo(401);

    shop.grant(AccessDocument.Role.OBSERVER, "eve");
    Visitor eve = new Visitor(server).as("eve");
    shop.admin.access().revoke("eve", Shop.NOTE);
    assertThat(eve.get("/session").status()).isEqualTo(401);

    Visitor bob =
        new Visitor(shop.serve(shop.page().sessionLength(Duration.ofSeconds(2)), 0)).as("bob");
    assertThat(bob.get("/events").body()).as("the stream ends by itself").contains("ledger");
    assertThat(bob.get("/session").status()).isEqualTo(401);
  }

  @Test
  void viewersAreLimited() throws IOException {
    Visitor bob = new Visitor(shop.serve(shop.page().maxViewers(1), 0)).as("bob");
    try (Socket first = bob.watch()) {
      assertThat(bob.get("/events").body()).contains("Too many pages");
      assertThat(first.getInputStream().read()).isPositive();
    }
  }

  @Test
  @Tag("slow")
  void otherMachinesNeedTlsAndAPasswordThatZooKeeperChecks() throws Exception {
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    SSLContext tls = selfSigned(folder);
    try (ClusterPage page = shop.page().host("shop.example").build();
        PageServer secure = PageServer.start(page, loopback, tls);
        HaNode node = Shop.builder(shop.zooKeeper, "open", "solo").chroot("/open").join();
        PageServer open =
            PageServer.start(
                shop.page().chroot("/open").cluster("open").host("shop.example").build(),
                loopback,
                tls)) {
      assertThatThrownBy(() -> PageServer.start(page, new InetSocketAddress(0), null))
          .hasMessageContaining("needs TLS");
      assertThat(remote(secure, tls).logIn("ann", Shop.password("ann")).head())
          .contains("Secure", "HttpOnly", "SameSite=Strict", "default-src 'self'");
      assertThat(remote(open, tls).get("/session").status()).isEqualTo(401);
      assertThat(remote(open, tls).logIn(node.name(), "anything").body())
          .contains("cannot check a login");
    }
  }

  private static Visitor remote(PageServer target, SSLContext tls) {
    return new Visitor(target, tls.getSocketFactory())
        .with("Host", "shop.example")
        .with("Origin", "https://shop.example");
  }

  static SSLContext selfSigned(Path folder) throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    assertThat(
            new ProcessBuilder(
                    keytool,
                    "-J-Xmx64m",
                    "-genkeypair",
                    "-keyalg",
                    "EC",
                    "-dname",
                    "CN=shop.example",
                    "-storepass",
                    "changeit",
                    "-keystore",
                    "keys")
                .directory(folder.toFile())
                .start()
                .waitFor())
        .isZero();
    SslContextFactory.Server factory = new SslContextFactory.Server();
    factory.setKeyStorePath(folder.resolve("keys").toString());
    factory.setKeyStorePassword("changeit");
    factory.start();
    return factory.getSslContext();
  }
}
