package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The page works behind a proxy that ends TLS, and lets in nobody else for that. */
@Timeout(60)
@EnabledIf("io.pacekeeper.web.Nginx#isInstalled")
class BehindNginxTest {
  @TempDir static Path folder;
  @AutoClose private static Shop shop;
  @AutoClose private static Nginx nginx;

  @BeforeAll
  static void start() throws Exception {
    shop = new Shop(folder);
    ClusterPage.Builder page =
        shop.page().allowChanges(true).host("shop.example").trustedProxy("127.0.0.1");
    nginx = new Nginx(folder, shop.serve(page, 0).port());
  }

  private static Visitor browser() {
    String authority = "shop.example:" + nginx.tlsPort;
    return new Visitor(nginx.tlsPort, nginx.tls)
        .with("Host", authority)
        .with("Origin", "https://" + authority);
  }

  @Test
  void aLoginIsNeededAndItsCookieIsOnlyForTls() throws IOException {
    assertThat(browser().get("/").body()).contains("<html");
    assertThat(browser().get("/session").status()).isEqualTo(401);
    assertThat(browser().logIn("ann", Shop.password("ann")).head())
        .contains("pacekeeper-" + nginx.tlsPort + "=", "Secure", "HttpOnly", "SameSite=Strict");

    Visitor ann = browser().as("ann");
    assertThat(ann.get("/session").body()).contains("\"ann\"");
    ann.post("/logout", Map.of());
    assertThat(ann.get("/session").status()).isEqualTo(401);
  }

  @Test
  void aChangeArrivesAsAnEventWhileTheStreamIsOpen() throws IOException {
    Visitor ann = browser().as("ann");
    try (Socket stream = ann.watch();
        BufferedReader events =
            new BufferedReader(
                new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
      assertThat(events.lines().anyMatch(line -> line.contains("mailer"))).isTrue();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> ann.change("standby", "", "node3").status() == 200);

      assertThat(events.lines().anyMatch(line -> line.contains("standby of node3"))).isTrue();
    }
  }

  @Test
  void otherOriginsAreRefused() throws IOException {
    Visitor ann = browser().as("ann");
    for (String origin :
        new String[] {
          "https://other.example", "https://shop.example", "http://shop.example:" + nginx.tlsPort
        }) {
      assertThat(ann.with("Origin", origin).change("disable", "ledger", "").body())
          .as(origin)
          .contains("another site");
    }
  }

  @Test
  void aClientCannotClaimTlsOrThisMachine() throws IOException {
    Visitor plain =
        new Visitor(nginx.plainPort, SocketFactory.getDefault())
            .with("X-Forwarded-Proto", "https")
            .with("X-Forwarded-For", "127.0.0.1");

    assertThat(plain.get("/").body()).contains("under that name");
    assertThat(plain.with("Host", "shop.example").get("/").body()).contains("must use TLS");
  }

  @Test
  void failedLoginsCountForTheClientWhateverAddressItClaims() throws IOException {
    Visitor guesser = browser().from("127.0.0.2");
    for (int attempt = 1; attempt <= 6; attempt++) {
      guesser.with("X-Forwarded-For", "192.0.2." + attempt);
      assertThat(guesser.logIn("ann", "guessed").status()).isEqualTo(attempt <= 5 ? 403 : 429);
    }

    assertThat(browser().from("127.0.0.3").logIn("bob", Shop.password("bob")).status())
        .isEqualTo(200);
  }
}
