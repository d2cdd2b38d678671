package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.net.SocketFactory;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.ForwardedRequestCustomizer;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No header grants a right, even in a Jetty that believes them all. */
class ForwardedHeadersTest {
  private final Server server =
      new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          localhost    | X-Forwarded-For: 127.0.0.1
          localhost    | Forwarded: for=127.0.0.1
          localhost    | X-Forwarded-Proto: http
          rebound.test | X-Forwarded-Host: localhost
          rebound.test | X-Forwarded-Server: localhost
          rebound.test | X-Own-Host: localhost
          shop.example | X-Forwarded-Proto: https
          shop.example | Forwarded: for=192.0.2.1;proto=https
          shop.example | X-Proxied-Https: on
          shop.example | Proxy-ssl-id: 1
          shop.example | X-Forwarded-For: 192.0.2.1 & X-Forwarded-Proto: https
          """)
  void noHeaderMakesARequestLocalOrSecureOrFromTheTrustedProxy(String host, String headers)
      throws Exception {
    ForwardedRequestCustomizer customizer = new ForwardedRequestCustomizer();
    if (headers.startsWith("X-Own-Host")) {
      customizer.setForwardedHostHeader("X-Own-Host");
    }
    int port = serve("192.0.2.1", customizer);

    assertThat(get(port, "localhost", "Accept: */*").status()).as("this machine").isEqualTo(200);
    assertThat(get(port, host, headers).status()).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop.example | X-Forwarded-Proto: https & X-Forwarded-For: 192.0.2.9     | 200
          localhost    | X-Forwarded-Proto: https & X-Forwarded-Host: shop.example | 200
          shop.example | X-Forwarded-Proto: http                                   | 403
          shop.example | X-Forwarded-Proto: https, http                            | 403
          shop.example | X-Forwarded-For: 192.0.2.9 & X-Proxied-Https: on          | 403
          other.test   | X-Forwarded-Proto: https                                  | 403
          localhost    | Accept: */*                                               | 403
          """)
  void aTrustedProxyMaySayThatTheBrowserUsedTlsAndIsNeverLocal(
      String host, String headers, int status) throws Exception {
    int port = serve("127.0.0.0/8", new ForwardedRequestCustomizer());

    assertThat(get(port, host, headers).status()).isEqualTo(status);
  }

  @Test
  void aProxyThatIsNotTrustedIsNamedWithTheRemedy() throws IOException {
    try (PageServer own = PageServer.start(page().build(), 0)) {
      assertThat(get(own.port(), "shop.example", "X-Forwarded-Proto: https").body())
          .contains("does not trust the proxy at 127.0.0.1", "trusted proxies");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.7, 10.0.0.7, true",
    "10.0.0.7, 10.0.0.6, false",
    "10.0.0.0/23, 10.0.1.255, true",
    "10.0.0.0/23, 10.0.2.0, false",
    "fd00::/8, fdff::1, true",
    "fd00::/8, fc00::1, false",
    "::1, 0.0.0.1, false"
  })
  void aProxyIsAnAddressOrANetwork(String proxy, String address, boolean trusted) {
    assertThat(TrustedProxy.parse(proxy).has(InetAddresses.forString(address))).isEqualTo(trusted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "proxy.example", "10.0.0.7:80", "10.0.0.0/33", "10.0.0.0/", "0.0.0.0/0"})
  void anythingElseIsRefused(String proxy) {
    assertThatThrownBy(() -> page().trustedProxy(proxy))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(proxy)
        .hasMessageContaining("address");
  }

  @Test
  void aProxyNeedsAHost() {
    assertThatThrownBy(() -> ClusterPage.builder("127.0.0.1:1").trustedProxy("::1").build())
        .hasMessageContaining("no host");
  }

  /** The files of the page need no ZooKeeper. */
  private static ClusterPage.Builder page() {
    return ClusterPage.builder("127.0.0.1:1").host("shop.example");
  }

  private int serve(String proxy, ForwardedRequestCustomizer customizer) throws Exception {
    ServerConnector connector = (ServerConnector) server.getConnectors()[0];
    connector
        .getConnectionFactory(HttpConnectionFactory.class)
        .getHttpConfiguration()
        .addCustomizer(customizer);
    ServletContextHandler context = new ServletContextHandler("/");
    context.addServlet(new ServletHolder(page().trustedProxy(proxy).build().servlet()), "/*");
    server.setHandler(context);
    server.start();
    return connector.getLocalPort();
  }

  private static Visitor.Answer get(int port, String host, String headers) throws IOException {
    Visitor visitor = new Visitor(port, SocketFactory.getDefault()).with("Host", host);
    visitor.headers.remove("Origin");
    for (String header : headers.split(" & ", -1)) {
      String[] parts = header.split(": ", 2);
      visitor.with(parts[0], parts[1]);
    }
    return visitor.get("/");
  }
}
