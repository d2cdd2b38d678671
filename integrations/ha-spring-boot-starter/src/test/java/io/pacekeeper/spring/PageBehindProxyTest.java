package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * No header grants a right on the page: neither with Tomcat's valve ("native", the default in
 * Kubernetes) nor with Spring's filter ("framework").
 */
@Tag("slow")
class PageBehindProxyTest {
  private static final String TLS = "X-Forwarded-Proto: https";

  @TempDir Path folder;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @ParameterizedTest
  @ValueSource(strings = {"native", "framework"})
  void noHeaderMakesARequestLocalOrSecureOrFromTheTrustedProxy(String strategy) throws IOException {
    try (ConfigurableApplicationContext context = run(strategy, "10.0.0.7")) {
      assertThat(get(context, "/", "Host: localhost")).as("this machine").contains(" 200 ");
      String kept = "GET /actuator/pacekeeper-page/ HTTP/1.1\r\nHost: localhost\r\n";
      assertThat(
              send(
                  context,
                  kept
                      + "\r\n"
                      + kept
                      + "X-Forwarded-For: 127.0.0.1\r\n\r\n"
                      + kept
                      + "Connection: close\r\n\r\n"))
          .as("each request of a connection counts by itself")
          .containsSubsequence("HTTP/1.1 200", "HTTP/1.1 403", "HTTP/1.1 200");

      for (String[] headers :
          new String[][] {
            {"Host: localhost", "X-Forwarded-For: 10.0.0.5"},
            {"Host: localhost", "X-Forwarded-For: 127.0.0.1, 10.0.0.5"},
            {"Host: localhost", "X-Forwarded-For: 127.0.0.1"},
            {"Host: localhost", "Forwarded: for=127.0.0.1"},
            {"X-Forwarded-Host: localhost"},
            {"Host: shop.example", TLS},
            {"Host: shop.example", "X-Forwarded-Ssl: on"},
            {"Host: shop.example", "Forwarded: for=10.0.0.7;proto=https"},
            {"Host: shop.example", "X-Forwarded-For: 10.0.0.7", TLS}
          }) {
        assertThat(get(context, "/", headers)).as(String.join("; ", headers)).contains(" 403 ");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"native", "framework"})
  void aTrustedProxyMaySayThatTheBrowserUsedTls(String strategy) throws IOException {
    try (ConfigurableApplicationContext context = run(strategy, "10.0.0.7,127.0.0.1")) {
      String host = "Host: shop.example";
      String client = "X-Forwarded-For: 192.0.2.9";

      assertThat(get(context, "/", host, client, TLS, "Origin: https://shop.example"))
          .contains(" 200 ");
      assertThat(get(context, "", host, client, TLS))
          .contains("Location: /actuator/pacekeeper-page/");
      assertThat(get(context, "/", host, client, "X-Forwarded-Proto: http")).contains(" 403 ");
      assertThat(get(context, "/", "Host: localhost")).contains(" 403 ");
    }
  }

  private ConfigurableApplicationContext run(String strategy, String proxies) {
    return new SpringApplicationBuilder(Application.class)
        .run(
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--server.forward-headers-strategy=" + strategy,
            "--pacekeeper.standalone-folder=" + folder,
            "--management.pacekeeper.page.enabled=true",
            "--management.pacekeeper.page.hosts=shop.example",
            "--management.pacekeeper.page.trusted-proxies=" + proxies);
  }

  /** Returns the head of the answer. */
  private static String get(ConfigurableApplicationContext context, String path, String... headers)
      throws IOException {
    String request =
        "GET /actuator/pacekeeper-page%s HTTP/1.0\r\n%s\r\n\r\n"
            .formatted(path, String.join("\r\n", headers));
    return send(context, request).split("\r\n\r\n", 2)[0];
  }

  private static String send(ConfigurableApplicationContext context, String request)
      throws IOException {
    int port = context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
