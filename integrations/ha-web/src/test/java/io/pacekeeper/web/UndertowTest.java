package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.undertow.Undertow;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.ForwardedHandler;
import io.undertow.server.handlers.ProxyPeerAddressHandler;
import io.undertow.server.handlers.SSLHeaderHandler;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No header grants a right, even in an Undertow that believes them all. */
@Timeout(60)
@Tag("slow")
class UndertowTest {
  private static final String PROXY = "127.0.0.7";

  /** Below this path, the page cannot tell that the container is Undertow. */
  private static final String UNKNOWN = "/unknown/";

  private static SSLContext tls;
  private static Undertow server;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    // The files of the page need no ZooKeeper.
    Servlet page =
        ClusterPage.builder("127.0.0.1:1")
            .host("shop.example")
            .trustedProxy(PROXY)
            .build()
            .servlet();
    Filter disguise =
        (request, response, chain) ->
            chain.doFilter(
                (HttpServletRequest)
                    Proxy.newProxyInstance(
                        UndertowTest.class.getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (proxy, method, arguments) -> method.invoke(request, arguments)),
                response);
    DeploymentInfo application =
        Servlets.deployment()
            .setClassLoader(UndertowTest.class.getClassLoader())
            .setDeploymentName("shop")
            .setContextPath("/")
            .setAllowNonStandardWrappers(true)
            .addServlet(
                Servlets.servlet("page", Servlet.class, new ImmediateInstanceFactory<>(page))
                    .addMappings("/*", UNKNOWN + "*"))
            .addFilter(
                Servlets.filter("disguise", Filter.class, new ImmediateInstanceFactory<>(disguise)))
            .addFilterUrlMapping("disguise", UNKNOWN + "*", DispatcherType.REQUEST);
    DeploymentManager manager = Servlets.newContainer().addDeployment(application);
    manager.deploy();
    HttpHandler believing =
        new ProxyPeerAddressHandler(new ForwardedHandler(new SSLHeaderHandler(manager.start())));
    tls = PageAccessTest.selfSigned(folder);
    server =
        Undertow.builder()
            .addHttpListener(0, "127.0.0.1")
            .addHttpsListener(0, "127.0.0.1", tls)
            .setHandler(believing)
            .build();
    server.start();
  }

  @AfterAll
  static void stop() {
    server.stop();
  }

  @ParameterizedTest
  @CsvSource({
    "/, localhost, X-Forwarded-For, 127.0.0.1",
    "/, rebound.test, X-Forwarded-Host, localhost",
    "/, shop.example, X-Forwarded-Proto, https",
    "/, shop.example, Forwarded, for=127.0.0.7;proto=https",
    "/, shop.example, SSL_CIPHER, TLS_AES_128_GCM_SHA256",
    "/unknown/, localhost, X-Forwarded-For, 127.0.0.1",
    "/unknown/, shop.example, X-Forwarded-Proto, https",
    "/unknown/, shop.example, Forwarded, for=127.0.0.7;proto=https"
  })
  void noHeaderMakesARequestLocalOrSecure(String path, String host, String header, String value)
      throws IOException {
    assertThat(plain("localhost").get(path).status()).as("this machine").isEqualTo(200);
    assertThat(plain(host).with(header, value).get(path).status()).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", UNKNOWN})
  void aConnectionWithTlsIsSecure(String path) throws IOException {
    assertThat(visitor(1, tls.getSocketFactory(), "shop.example").get(path).status())
        .isEqualTo(200);
  }

  @Test
  void onlyATrustedProxyMaySayThatTheBrowserUsedTls() throws IOException {
    Visitor visitor =
        plain("shop.example").with("X-Forwarded-Proto", "https").with("X-Forwarded-For", PROXY);

    assertThat(visitor.get("/").status()).isEqualTo(403);
    assertThat(visitor.from(PROXY).get("/").status()).isEqualTo(200);
  }

  private static Visitor plain(String host) {
    return visitor(0, SocketFactory.getDefault(), host);
  }

  private static Visitor visitor(int listener, SocketFactory sockets, String host) {
    int port = ((InetSocketAddress) server.getListenerInfo().get(listener).getAddress()).getPort();
    Visitor visitor = new Visitor(port, sockets).with("Host", host);
    visitor.headers.remove("Origin");
    return visitor;
  }
}
